/** Scenarios that the harness cannot run, because they start threads of their own or are simulations. */
import type { FoundScenario } from '../../kernel/registry.ts';
import type { PinOutcome } from '../../machine/affinity.ts';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../harness/cell.ts';
import { CannotMeasure } from '../harness/errors.ts';

export interface DrivenScenario extends FoundScenario {
  readonly driver: Driver;
}

export interface Driver {
  /** Its times are those of a simulated network. */
  readonly isSimulation?: true;
  /** About how long `trial` takes. @param slowdown - of this machine against the gallery's Xeon. */
  expectedMs(durationMs: number, slowdown: number): number;
  /** One trial of at least that duration, with its own start and warm-up. Nothing may run on afterwards. */
  trial(setup: CellSetup, durationMs: number, seed: number): Promise<DrivenTrial>;
}

export interface DrivenTrial {
  /** Those that count operations. */
  readonly threads: ThreadTrial[];
  /** One for each of the cell's threads. */
  readonly pinnings: readonly PinOutcome[];
}

/** Keeps the seeds of a visit's trials apart from those of the next visit. */
const MAX_TRIALS_PER_VISIT = 16;

export function drivenCell(driver: Driver, setup: CellSetup, seed: number): MeasuredCell {
  let pinnings: readonly PinOutcome[] = setup.cpus.map(() => ({
    pinned: false,
    verified: false,
    reason: 'no trial ran',
  }));
  let trials = 0;
  return {
    threads: setup.cpus.length,
    async trial(durationMs) {
      const trial = await driver.trial(setup, durationMs, (seed * MAX_TRIALS_PER_VISIT + trials) >>> 0);
      if (trials++ === 0 || trial.pinnings.some(({ verified }) => !verified)) pinnings = trial.pinnings;
      return trial.threads;
    },
    move: () => Promise.reject(new CannotMeasure('its threads cannot move')),
    close: async () => pinnings.map((pinning) => ({ ...pinning, memory: null })),
  };
}
