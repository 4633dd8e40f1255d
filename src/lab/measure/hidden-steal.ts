/**
 * Steal time that the threads' clocks count as CPU time. Linux always reports steal time in /proc/stat
 * (`steal_account_process_time`), but subtracts it from a thread's clock only with CONFIG_PARAVIRT_TIME_ACCOUNTING
 * (`update_rq_clock_task`). The counter's steps are longer than a slice, so without that option only a whole run shows the loss.
 */
import { STEAL_STEP_NS, type StealSample } from '../harness/lost-time.ts';

type Totals = Omit<StealSample, 'cpu'>;

const NOTHING: Totals = { elapsedNs: 0, stolenNs: 0, absentNs: 0 };
/** Whether a step falls into a sample is chance, so the counter must lead by this many standard deviations. */
const MIN_DEVIATIONS = 3;
/** A CPU that was sampled for less time gets the share of all CPUs. */
const MIN_SAMPLED_NS = 100 * STEAL_STEP_NS;

export class HiddenSteal {
  readonly #byCpu = new Map<number | null, Totals>();
  #all = NOTHING;

  add(sample: StealSample): void {
    this.#byCpu.set(sample.cpu, added(this.#byCpu.get(sample.cpu) ?? NOTHING, sample));
    this.#all = added(this.#all, sample);
  }

  /** Returns the share of a busy thread's time that was stolen on the worst of these CPUs, or 0 if the clocks show it. */
  shareOn(cpus: readonly (number | null)[]): number {
    const shares = cpus.map((cpu) => {
      const own = this.#byCpu.get(cpu) ?? NOTHING;
      const totals = own.elapsedNs >= MIN_SAMPLED_NS ? own : this.#all;
      return isHidden(totals) || isHidden(this.#all) ? totals.stolenNs / totals.elapsedNs : 0;
    });
    return Math.max(0, ...shares);
  }
}

/** A clock that omits steal time would be absent for at least as long as the counter says. */
function isHidden({ stolenNs, absentNs }: Totals): boolean {
  const explainedSteps = Math.max(1, absentNs / STEAL_STEP_NS);
  return stolenNs / STEAL_STEP_NS > explainedSteps + MIN_DEVIATIONS * Math.sqrt(explainedSteps);
}

function added(a: Totals, b: Totals): Totals {
  return { elapsedNs: a.elapsedNs + b.elapsedNs, stolenNs: a.stolenNs + b.stolenNs, absentNs: a.absentNs + b.absentNs };
}
