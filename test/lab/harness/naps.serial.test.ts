import { join } from 'node:path';
import { expect, test } from 'vitest';
import central from '../../../src/atomics/barriers/central.ts';
import pause from '../../../src/atomics/eventcounts/pause.ts';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import ticket from '../../../src/locks/ticket.ts';
import { ALLOWED_CPUS } from '../../allowed-cpus.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import naps from './fixtures/naps.ts';

const EVENTCOUNT = { path: join(PROJECT, 'src/atomics/eventcounts/pause.ts'), spec: pause };
const BARRIER = { path: join(PROJECT, 'src/atomics/barriers/central.ts'), spec: central };
const LOCK = { path: join(PROJECT, 'src/locks/ticket.ts'), spec: ticket };
const [cpu] = ALLOWED_CPUS;

test.for([
  ['an eventcount with a CPU of its own skips its naps', 60e3, EVENTCOUNT, [cpu], [1, 0]],
  ['a barrier with a CPU of its own skips its naps', 60e3, BARRIER, [cpu], [1, 0]],
  ['a barrier on a shared CPU keeps its naps', 60e3, BARRIER, [cpu, cpu], [1, 1]],
  ['a coarse timer skips the naps of the scenario and of an eventcount', 1e6, EVENTCOUNT, [cpu], [0, 0]],
  ['unpinned threads skip them too', 15.6e6, EVENTCOUNT, [null], [0, 0]],
  ['a lock keeps its naps', 1e6, LOCK, [cpu], [0, 1]],
  ['threads that share a CPU keep all naps', 1e6, EVENTCOUNT, [cpu, cpu], [1, 1]],
] as const)('%s', async ([, napNs, subject, cpus, slept]) => {
  const scenario = { path: join(import.meta.dirname, 'fixtures/naps.ts'), spec: naps };
  const params = { threads: cpus.length, napWord: subject.spec.layout.NAP };
  const open = new OpenCell({ subject, scenario, params, cpus, napNs, kernel: null }, TIMEOUT_MS);
  const threads = await open.trial(1).finally(() => open.close());
  expect(threads.map(({ ops, items }) => [ops, items])).toEqual(cpus.map(() => slept));
});
