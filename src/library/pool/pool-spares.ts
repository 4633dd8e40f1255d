/**
 * Decides whether a parked argument gets a spare copy.
 *
 * Without one, its call can go only to an idle thread, so each thread gets one such call per turn of the caller's event loop.
 * A spare pays off if other work makes the turns long. The work of the pool's own callers does not count, because it takes
 * the same time per call either way.
 */
import { nowMs } from '../threads/host.ts';
import { takeTurn } from '../waiting/turns.ts';

/** A spare takes about this multiple of the time of the first copy. */
const SPARE_COST_RATIO = 2;
/** A server's clients often alternate in two groups, so that short and long turns do too. */
const TURNS_PER_SAMPLE = 2;
/** Calls that keep arriving for this many samples do not depend on replies, and count as other work. */
const MAX_SAMPLES = 3;
/** The parked calls per thread between two measurements. These delay replies, so they back off while spares pay off. */
const MIN_INTERVAL = 16;
const MAX_INTERVAL = 512;
const BACKOFF_FACTOR = 4;

export interface EventLoop {
  nowMs(): number;
  takeTurn(): Promise<void>;
}

export class SparePolicy {
  readonly #threads: number;
  readonly #loop: EventLoop;
  /** The higher of the last two measurements, because one may fall into a lull. */
  #turnMs = 0;
  #lastTurnMs = 0;
  /** The lower of the last two times, because one may include a garbage collection. */
  #parkingMs = 0;
  #lastParkingMs = 0;
  #interval = MIN_INTERVAL;
  #callsSinceMeasurement = 0;

  constructor(threads: number, loop: EventLoop = { nowMs, takeTurn }) {
    this.#threads = threads;
    this.#loop = loop;
  }

  /** Counts an argument that took `parkingMs` to park, and returns whether it should get a spare. */
  wantsSpare(parkingMs: number): boolean {
    this.#callsSinceMeasurement++;
    this.#parkingMs = Math.min(parkingMs, this.#lastParkingMs);
    this.#lastParkingMs = parkingMs;
    return this.#paysOff(this.#turnMs);
  }

  get isMeasurementDue(): boolean {
    return this.#callsSinceMeasurement >= this.#interval * this.#threads;
  }

  /** Times turns without the callers' work, so the pool must receive no replies meanwhile. Idle turns take microseconds. */
  async measureTurns(): Promise<void> {
    const { nowMs, takeTurn } = this.#loop;
    await takeTurn(); // The callers that have their replies go on first.
    let turnMs = 0;
    for (let sample = 0; sample < MAX_SAMPLES; sample++) {
      this.#callsSinceMeasurement = 0;
      const startMs = nowMs();
      for (let turn = 0; turn < TURNS_PER_SAMPLE; turn++) await takeTurn();
      turnMs = (nowMs() - startMs) / TURNS_PER_SAMPLE;
      if (this.#callsSinceMeasurement === 0) break;
    }
    this.#turnMs = Math.max(turnMs, this.#lastTurnMs);
    this.#lastTurnMs = turnMs;
    this.#interval = this.#paysOff(turnMs) ? Math.min(MAX_INTERVAL, BACKOFF_FACTOR * this.#interval) : MIN_INTERVAL;
  }

  #paysOff(turnMs: number): boolean {
    return SPARE_COST_RATIO * this.#parkingMs < turnMs / this.#threads;
  }
}
