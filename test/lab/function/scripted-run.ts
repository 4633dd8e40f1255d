import { prepareLab } from '../../../src/lab/function/prepare.ts';
import type { Probe, Timing, Variant } from '../../../src/lab/function/protocol.ts';
import { measureLab, planLab } from '../../../src/lab/measure/measure.ts';
import { atOneDistance } from '../../../src/results/values/trials-at-distance.ts';
import { simulatedHost } from '../../../src/simulate/host.ts';
import { simulatedMachine } from '../../../src/simulate/machine.ts';
import { PROBE } from './modules.ts';

export interface Script {
  /** The time of an item in a trial; `nth` counts the trials of the run. */
  readonly ns: (variant: Variant, nth: number) => number;
  readonly wrong?: (variant: Variant) => number;
  /** Of every pool. Default: too short to matter. */
  readonly startUpNs?: number;
  readonly piscinaStartUpNs?: number;
  readonly stallNs?: number;
  readonly dependsOnOrder?: boolean;
  readonly probe?: Partial<Probe>;
  readonly machine?: string;
  readonly budgetS?: number;
}

/** A whole run of the lab in which no function is called: the script gives the times. */
export async function scriptedRun({ ns, wrong = () => 0, machine = 'core:4 pu:1', budgetS = 30, ...script }: Script) {
  const { startUpNs = 1e5, piscinaStartUpNs = startUpNs, stallNs = 1e5, dependsOnOrder = false } = script;
  let nth = 0;
  const child = {
    tsx: null,
    hasPrinted: false,
    async trial(variant: Variant): Promise<Timing> {
      if (variant.quantity === 'start-up')
        return { ops: 1, durationNs: variant.method === 'pool' ? startUpNs : piscinaStartUpNs, wrong: 0 };
      if (variant.quantity === 'stall') return { ops: 1, durationNs: stallNs, wrong: 0 };
      const mismatch = wrong(variant) > 0 && { mismatch: { item: 3, expected: '1', found: '2', dependsOnOrder } };
      return { ops: 1e6, durationNs: 1e6 * ns(variant, nth++), wrong: wrong(variant), ...mismatch };
    },
    release: async () => {},
    close: async () => {},
  };
  const host = { ...simulatedHost(simulatedMachine(machine), 1), isSimulated: false };
  const choice = {
    effort: 'default',
    subjects: null,
    backends: ['js'],
    threads: null,
    pin: 'none',
    capacitySlots: 1024,
  } as const;
  const request = { choice, host, budgetS, seed: 1, runs: 1, label: machine, command: 'npm run lab:function' };
  const module = { path: '/work.js', specifier: './work.js', cwd: '/', exportName: null, timeoutS: 1 };
  const { lab, ...prepared } = await prepareLab(module, request, async () => ({
    child,
    probe: { ...PROBE, ...script.probe },
  }));
  const planned = planLab(lab, { ...request, ...prepared });
  const { timed: _, ...settings } = planned.settings; // the clock would allow any number of blocks
  return measureLab(
    { ...planned, settings },
    {
      compiling: { step() {}, end() {} },
      progress: { visit() {}, trial() {} },
      signal: new AbortController().signal,
      noiseFloor: null,
    },
  ).then(atOneDistance);
}
