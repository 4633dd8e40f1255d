/** Whole runs on an invented kernel, whose thread clocks either omit steal time or run on. */
import { expect, test } from 'vitest';
import type { MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { LossMeter } from '../../src/lab/harness/lost-time.ts';
import { OtherPrograms } from '../../src/lab/measure/other-programs.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import type { Environment } from '../../src/machine/types.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleRecord } from '../results/sample.ts';
import { planned, planOf, quiet, SETTINGS } from './small-plans.ts';

interface Kernel {
  /** The mean share of a trial that is stolen. */
  readonly steal: number;
  readonly omitsSteal?: true;
  /** So much is also stolen while the thread's CPU wakes up. */
  readonly wakeUpNs?: number;
  readonly cpus?: number;
}

const TRIAL_NS = 4e6;
const HARNESS_NS = 1e5;
const { cells, environment } = sampleRecord();

function openOn({ steal, omitsSteal, wakeUpNs = 0, cpus = 2 }: Kernel): MeasuredCell {
  const random = createRandom(1);
  let [nowNs, counterNs] = [0, 0];
  const lineOf = (cpu: number): string => `cpu${cpu} 0 0 0 0 0 0 0 ${cpu === 0 ? Math.floor(counterNs / 1e7) : 0}`;
  const meter = new LossMeter(
    () => [...Array(cpus).keys()].map(lineOf).join('\n'),
    () => 0,
    () => nowNs,
  );
  async function trial(): Promise<ThreadTrial[]> {
    meter.prepare(TRIAL_NS / 1e6);
    meter.start();
    const stolenNs = Math.round(2 * random.next() * steal * TRIAL_NS);
    counterNs += wakeUpNs + stolenNs;
    nowNs += HARNESS_NS + wakeUpNs + TRIAL_NS;
    const spentNs = omitsSteal ? TRIAL_NS - stolenNs : TRIAL_NS;
    const times = {
      startNs: 0n,
      endNs: BigInt(TRIAL_NS),
      cpuNs: BigInt(spentNs),
      runDelayNs: 0n,
      voluntarySwitches: 0n,
      involuntarySwitches: 0n,
      migrations: 0n,
      cpu: 0n,
    };
    const [loss] = meter.stop([{ times, spentNs, startSleeps: 0 }])!;
    return [
      {
        rank: 0,
        role: 'work',
        ops: 1,
        errors: 0,
        failedTries: 0,
        sum: 0,
        items: 0,
        samples: new Int32Array(),
        times,
        loss,
      },
    ];
  }
  return { threads: 1, trial, move: trial, close: async () => [] };
}

/** Returns the lost share of a case in that run, if its own trials have lost the share `shown`. */
async function lostShare(kernel: Kernel, shown: number = 0): Promise<number | undefined> {
  const others = new OtherPrograms({ read: () => ({}) as never, sleep: async () => {} }, {} as never, [0], true);
  const settings = { ...SETTINGS, blocks: 1, trialsPerVisit: 1000 };
  const options = { others, openCell: () => openOn(kernel) };
  await runPlan(planOf([planned('work')]), new Map(), settings, 1, quiet, new AbortController().signal, options);
  const trials = cells[0].trials.map((trial) => ({ ...trial, lostNs: shown * trial.durationNs }));
  return others.withLostShare({ ...cells[0], trials }, environment as Environment).lostShare;
}

test.for([{ steal: 0.3 }, { steal: 0.15 }, { steal: 0.3, cpus: 32 }])(
  'a clock that runs on does not hide %j',
  async (kernel) => {
    expect(await lostShare(kernel)).toBeCloseTo(kernel.steal, 1);
  },
);

test('steal time that the trials have shown is not added again', async () => {
  expect(await lostShare({ steal: 0.3 }, 0.2)).toBeCloseTo(0.3, 1);
  expect(await lostShare({ steal: 0.3, omitsSteal: true }, 0.02)).toBe(0.02);
});

test('an idle host costs nothing, and nor does steal time between the trials', async () => {
  expect(await lostShare({ steal: 0.01 })).toBe(0);
  expect(await lostShare({ steal: 0, wakeUpNs: 1e6 })).toBe(0);
});
