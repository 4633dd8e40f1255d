/** A thread's trial counts from the moment when all threads take part. The test plays the clocks and a second thread. */
import { pathToFileURL } from 'node:url';
import { afterEach, describe, expect, test, vi } from 'vitest';
// The registry's loader bypasses mocks, so the mocked modules load first.
import '../../../src/lab/harness/real-clock.ts';
import '../../../src/machine/threads/thread-cpu-time.ts';
import { discover } from '../../../src/kernel/registry.ts';
import type { ThreadTrial } from '../../../src/lab/harness/cell.ts';
import { allocateCell } from '../../../src/lab/harness/cell-memory.ts';
import { begin, leave } from '../../../src/lab/harness/gather.ts';
import { outcomeOf } from '../../../src/lab/harness/outcome.ts';
import { FINISHED, GATHERED, LOOK_MASK, STOP, TRIAL } from '../../../src/lab/harness/protocol.ts';
import { TIMES, type Times } from '../../../src/lab/harness/task.ts';

vi.mock('../../../src/lab/harness/real-clock.ts', () => ({ hrtimeNs: () => process.hrtime.bigint() }));

// The thread has its CPU for half of the time.
vi.mock('../../../src/machine/threads/thread-cpu-time.ts', () => ({
  findGetTime: () => null,
  openThreadClock: () => () => Number(process.hrtime.bigint()) / 2,
}));
afterEach(() => vi.restoreAllMocks());

/** The 32-bit clock of the benchmark loops wraps between the start and the second thread's arrival. */
const START_NS = 2n ** 31n - 1000n;
const JOINED_NS = START_NS + 3000n;
const END_NS = JOINED_NS + 1000n;
const OPS_ALONE = 1000;

const registry = await discover();
// This module takes over the import of `#subject`, so it must load after the discovery.
const { openVisit } = await import('../../../src/lab/harness/thread-visit.ts');
let visits = 0;

/** Stops the trial after OPS_ALONE operations. If `joins`, the second thread has arrived just before. */
function scriptTrial(control: Int32Array, joins: boolean): void {
  const clock = vi.spyOn(process.hrtime, 'bigint').mockReturnValue(START_NS);
  let polls = 0;
  // Plain accesses are safe here, because everything runs in one thread.
  control[TRIAL] = 1;
  const load = (words: Int32Array, index: number): number => {
    const isPoll = words.byteOffset === control.byteOffset && index === GATHERED;
    if (isPoll && polls++ === OPS_ALONE) {
      clock.mockReturnValue(JOINED_NS);
      if (joins) {
        begin(control, 2);
        leave(control);
      }
      clock.mockReturnValue(END_NS);
      control[STOP] = 1;
    }
    return words[index];
  };
  vi.spyOn(Atomics, 'load').mockImplementation(load as never);
}

async function firstThread(subjectName: string, scenarioName: string, joins: boolean): Promise<ThreadTrial> {
  const subject = registry.subjects.find(({ spec }) => spec.name === subjectName)!;
  const scenario = registry.scenarios.find(
    ({ spec }) => spec.kind === subject.spec.kind && spec.name === scenarioName,
  )!;
  const defaults = Object.entries(scenario.spec.params).map(([name, param]) => [name, param.default]);
  const params = { ...Object.fromEntries(defaults), threads: 2 };
  const { arena, control, instances, times, own } = allocateCell({ subject, scenario, params, cpus: [null] }, 1);
  const [role] = scenario.spec.roles(params);
  const visit = await openVisit({
    visit: visits++,
    needsInstance: true,
    rank: 0,
    threads: 1,
    role,
    self: 0,
    cpu: null,
    childCpus: [],
    scenarioUrl: pathToFileURL(scenario.path).href,
    subjectUrl: pathToFileURL(subject.path).href,
    params,
    kernel: null,
    memory: arena.memory,
    loaded: new Int32Array(1),
    control,
    own: own[0],
    times: times[0],
    instances,
    slotBytes: 0,
    memoryCpu: null,
    nodes: [null],
    selves: [0],
    skipsNaps: false,
    hasCpuEach: false,
    connections: [],
    peerMemory: [],
    transferred: [],
  });
  scriptTrial(arena.words(control.offset, control.sizeWords), joins);
  await visit.trial();
  const recorded = new BigInt64Array(arena.memory.buffer, times[0].offset, TIMES.length);
  return {
    ...outcomeOf(arena.words(own[0].offset, own[0].sizeWords), 0, role),
    times: Object.fromEntries(TIMES.map((name, at) => [name, recorded[at]])) as Times,
  };
}

describe.for([
  ['fetch-add', 'add'],
  ['fetch-add', 'mixed'],
  ['tas', 'contended'],
  ['tas', 'sharded'],
  ['tas', 'protected-data'],
  ['rw-ticket', 'sharing'],
  ['seqlock', 'sharing'],
  ['open-addressing', 'mix'],
])('%s in the scenario %s', ([subject, scenario]) => {
  test('counts neither the time nor the operations before the last thread starts', async () => {
    const { times, ops } = await firstThread(subject, scenario, true);
    expect(times).toMatchObject({ startNs: JOINED_NS, endNs: END_NS, cpuNs: (END_NS - JOINED_NS) / 2n });
    // The loop goes on until its next poll of STOP.
    expect(ops).toBeGreaterThan(0);
    expect(ops).toBeLessThanOrEqual(LOOK_MASK + 1);
  });

  test('counts no operation if the other thread never starts', async () => {
    expect((await firstThread(subject, scenario, false)).ops).toBe(0);
  });
});

test('the last thread to finish wakes the main thread', async () => {
  const notify = vi.spyOn(Atomics, 'notify');
  await firstThread('fetch-add', 'add', true);
  expect(notify.mock.lastCall?.[1]).toBe(FINISHED);
});
