/** Plays steps one after another. */
const STEP_MS = 600;
const WHOLE_MS = 10_000;
/** Faster is a blur. */
const LEAST_MS = 50;

export class Playback {
  #timer = 0;

  /** Calls `show` with 0, …, `steps`. A long execution leaves steps out; without motion, only the last one is shown. */
  run(steps: number, show: (step: number, isLast: boolean) => void): void {
    this.stop();
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const stride = isStill ? steps : Math.ceil((steps * LEAST_MS) / WHOLE_MS);
    const pause = Math.min(STEP_MS, Math.max(LEAST_MS, WHOLE_MS / steps));
    const go = (step: number): void => {
      show(step, step === steps);
      if (step < steps) this.#timer = window.setTimeout(() => go(Math.min(step + stride, steps)), pause);
    };
    go(isStill ? steps : 0);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = 0;
  }
}
