/** Work that any thread may execute has the steps of the fastest one. Here the threads run one after another. */
import { beforeEach, expect, test, vi } from 'vitest';
import jobs, { submitJobs } from '../../bench/call/jobs.ts';
import loops, { runLoops } from '../../bench/call/loops.ts';
import { dismiss } from '../../bench/delegation/_serving.ts';
import askingServer, { askAndProve, serve } from '../../bench/delegation/asking-server.ts';
import { ALL_WORDS, COPIES, JOB } from '../../bench/dispatch/_jobs.ts';
import units, { execute } from '../../bench/dispatch/units.ts';
import pool from '../../bench/objects/pool.ts';
import team from '../../bench/objects/team.ts';
import piscina from '../../bench/peers/piscina-task.ts';
import type { Params, ScenarioSpec } from '../../src/contract.ts';
import { WORK } from '../../src/delegation/_object.ts';
import sequential from '../../src/dispatch/sequential.ts';
import { CONTROL_WORDS, OWN_WORDS, STOP } from '../../src/lab/harness/protocol.ts';
import { setUpOwn } from '../../src/lab/harness/set-up.ts';

const { subject, core, work } = vi.hoisted(() => ({
  subject: { start: vi.fn(), take: vi.fn(), execute: vi.fn(), request: vi.fn(), calibrate: vi.fn() },
  core: { stepsPerNs: 1 },
  work: vi.fn(),
}));
vi.mock('../../src/kernel/unbound.ts', () => subject);
vi.mock('../../src/atomics/work.ts', () => ({ work }));
vi.mock('../../src/atomics/steps-for.ts', () => ({ stepsFor: (ns: number) => ns * core.stepsPerNs }));

const words = new Int32Array(ALL_WORDS);
const control = new Int32Array(CONTROL_WORDS);

beforeEach(() => {
  words.fill(0);
  control.fill(0);
});

/** Returns the own words of the next thread, which runs at this speed. */
function threadOf(scenario: unknown, params: Params, stepsPerNs: number): Int32Array {
  const mine = new Int32Array(OWN_WORDS);
  setUpOwn(scenario as ScenarioSpec, mine, params);
  core.stepsPerNs = stepsPerNs;
  return mine;
}

test('a unit has the steps of the fastest thread in its trial', () => {
  const params = { threads: 3, units: 1, unitNs: 1000, exponential: 0 };
  const [arrivals, isOver] = [JOB, COPIES - 1];
  units.init(sequential, words, params);
  words[arrivals] = 1000; // no thread waits for the others
  control[STOP] = 1;
  subject.take.mockImplementation(() => {
    words[isOver] = 1;
    return 0;
  });
  const stepsOfLastThread = (speeds: number[]): number => {
    for (const [self, speed] of speeds.entries()) {
      words[isOver] = 0;
      subject.take.mockReturnValueOnce(1);
      execute(words, control, threadOf(units, params, speed), self);
    }
    return work.mock.lastCall?.[0];
  };
  expect(stepsOfLastThread([1, 3, 2])).toBe(3000);
  expect(stepsOfLastThread([2, 1, 1])).toBe(2000);
});

test('a delegated operation has the steps of the fastest thread in its trial', () => {
  const params = { threads: 2, operation: WORK, insideNs: 1000, outsideNs: 0 };
  const stepsOfSecondRequest = (ofServer: number, ofAsker: number): number => {
    control[STOP] = 0;
    subject.execute.mockClear().mockImplementation(() => {
      control[STOP] = 1;
    });
    dismiss(control);
    serve(words, control, threadOf(askingServer, params, ofServer), 0);
    askAndProve(words, control, threadOf(askingServer, params, ofAsker), 0);
    return subject.execute.mock.calls[1][3];
  };
  expect(stepsOfSecondRequest(3, 1)).toBe(3000);
  expect(stepsOfSecondRequest(1, 2)).toBe(2000);
});

test.each([
  [1, 2],
  [2, 1],
])('tasks and loops have the steps of the faster of a caller at %i and a pool at %i', async (ofCaller, ofPool) => {
  control[STOP] = 1;
  subject.calibrate.mockImplementation(async (_, ns) => ns * ofPool);
  await submitJobs(words, control, threadOf(jobs, { units: 1, unitNs: 1000 }, ofCaller), 0);
  expect(words[0]).toBe(2000);
  await runLoops(words, control, threadOf(loops, { loopNs: 1000 }, ofCaller), 0);
  expect(subject.request).toHaveBeenLastCalledWith(words, 0, 2000);
});

test.each([pool, team, piscina])('$name calibrates on other threads than its caller', (spec) => {
  expect(spec.calibrate).toBeTypeOf('function');
});
