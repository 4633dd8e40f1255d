/**
 * How many long spins a consumer may spend on answers that take longer than a short spin.
 *
 * The items of a stream look like such answers, but polling for them would waste a CPU. They differ in their wake-ups: a
 * client has to wake its server for about every other request while it sleeps itself, and never while it spins. A pipeline's
 * stage wakes its successor equally often either way. So only probes in close succession grant long spins, they run out,
 * and a probe after one of them cuts the rest to a quarter. Other probes cut nothing: a client and its server stop sleeping
 * only once both have long spins, and their grants may be far apart.
 *
 * A wait may use a long spin only if its thread has sent something since the last one (`polling.hasSent` in spin.ts).
 * Otherwise, a stage that forwards a run of items would spend the grant on the items that it then drops.
 */

/** A client pays a few wake-ups for each new grant. */
const SPINS_PER_GRANT = 256;
const MAX_WAITS_BETWEEN_PROBES = 1;

export class AnswerSpins {
  #left = 0;
  /** For so many more waits, a probe counts as a repetition of the last one. */
  #closeWaits = 0;
  #isProbeRepeated = false;
  #hasSpunSinceProbe = false;

  get hasAny(): boolean {
    return this.#left > 0;
  }

  /** Call it for every wait, even one that does not poll. */
  noteWait(isProbe: boolean): void {
    if (isProbe) {
      this.#isProbeRepeated = this.#closeWaits > 0;
      this.#closeWaits = MAX_WAITS_BETWEEN_PROBES + 1;
      if (this.#hasSpunSinceProbe) this.#left >>= 2;
      this.#hasSpunSinceProbe = false;
    } else if (this.#closeWaits > 0) this.#closeWaits--;
  }

  noteProbeSuccess(): void {
    if (this.#isProbeRepeated) this.#left = SPINS_PER_GRANT;
  }

  spend(): void {
    this.#left--;
    this.#hasSpunSinceProbe = true;
  }
}
