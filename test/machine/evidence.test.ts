import { expect, test } from 'vitest';
import { liveRead } from '../../src/machine/read.ts';
import { evidenceBetween, readEvidence } from '../../src/machine/threads/evidence.ts';

const linux = liveRead('/proc/thread-self/schedstat') !== undefined;
if (!linux) console.warn('The live test of evidence is skipped: this system has no /proc/thread-self/schedstat.');

test.skipIf(!linux)('blocking counts as a voluntary switch', () => {
  const before = readEvidence();
  const word = new Int32Array(new SharedArrayBuffer(4));
  for (let i = 0; i < 5; i++) Atomics.wait(word, 0, 0, 1);
  expect(evidenceBetween(before, readEvidence()).voluntarySwitches).toBeGreaterThanOrEqual(5);
});

test('what one of two readings does not tell is unknown between them', () => {
  const known = { runDelayNs: 5, involuntarySwitches: 5, voluntarySwitches: 5, migrations: 5 };
  const later = { ...known, runDelayNs: 9, migrations: null };
  expect(evidenceBetween(known, later)).toEqual({
    runDelayNs: 4,
    involuntarySwitches: 0,
    voluntarySwitches: 0,
    migrations: null,
  });
});

const STATUS = 'Name:\tnode\nvoluntary_ctxt_switches:\t12\nnonvoluntary_ctxt_switches:\t3\n';
const SCHED = 'node (7, #threads: 9)\n-----\nse.exec_start : 1.5\nse.nr_migrations    :     4\nnr_switches : 15\n';

test("the kernel's own notation is read", () => {
  const files: Record<string, string> = { schedstat: '5000 700 15\n', status: STATUS, sched: SCHED };
  expect(readEvidence((name) => files[name])).toMatchObject({
    runDelayNs: 700,
    involuntarySwitches: 3,
    voluntarySwitches: 12,
    migrations: 4,
  });
});

test.each([
  ['no sched file', {}],
  ['a sched file without the count', { sched: 'node (7, #threads: 9)\nse.exec_start : 1.5\n' }],
])('%s: migrations are unknown, not 0', (_, sched: Record<string, string>) => {
  const files: Record<string, string> = { schedstat: '5000 700 15\n', status: STATUS, ...sched };
  expect(readEvidence((name) => files[name])).toMatchObject({ migrations: null, involuntarySwitches: 3 });
});

test('without any of the files everything is unknown', () => {
  expect(Object.values(readEvidence(() => undefined))).toEqual([null, null, null, null]);
});
