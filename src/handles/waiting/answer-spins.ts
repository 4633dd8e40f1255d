/**
 * How many long spins a consumer may spend on answers that take longer than a short spin.
 *
 * The items of a stream look like such answers, but polling for them would waste a CPU. They differ in their wake-ups: a
 * client has to wake its server for about every other request while it sleeps itself, and never while it spins. A pipeline's
 * stage wakes its successor equally often either way. So only probes in close succession grant long spins, each further
 * probe halves them, and they run out.
 */

/** A client pays a few wake-ups for each new grant. */
const SPINS_PER_GRANT = 256;
const MAX_WAITS_BETWEEN_PROBES = 1;

export class AnswerSpins {
  #left = 0;
  /** For so many more waits, a probe counts as a repetition of the last one. */
  #closeWaits = 0;
  #isProbeRepeated = false;

  get hasAny(): boolean {
    return this.#left > 0;
  }

  /** Call it for every wait, even one that does not poll. */
  noteWait(isProbe: boolean): void {
    if (isProbe) {
      this.#isProbeRepeated = this.#closeWaits > 0;
      this.#closeWaits = MAX_WAITS_BETWEEN_PROBES + 1;
      this.#left >>= 1;
    } else if (this.#closeWaits > 0) this.#closeWaits--;
  }

  noteProbeSuccess(): void {
    if (this.#isProbeRepeated) this.#left = SPINS_PER_GRANT;
  }

  spend(): void {
    this.#left--;
  }
}
