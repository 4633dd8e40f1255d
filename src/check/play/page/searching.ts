import type { ShortestFault } from '../shortest-fault.ts';

const SLICE_MS = 12;
const SAY_EVERY_MS = 250;

/** Runs a search in slices, so that the page answers meanwhile. */
export class Searching {
  #timer = 0;

  /** Replaces a search that is still running. Begins when the page has answered: `begin` takes milliseconds. */
  run(
    begin: () => ShortestFault,
    onProgress: (search: ShortestFault) => void,
    onEnd: (search: ShortestFault) => void,
  ): void {
    this.stop();
    let search: ShortestFault | undefined;
    let said = performance.now();
    const go = (): void => {
      search ??= begin();
      if (search.run(SLICE_MS)) {
        onEnd(search);
        return;
      }
      if (performance.now() - said > SAY_EVERY_MS) {
        said = performance.now();
        onProgress(search);
      }
      this.#timer = window.setTimeout(go);
    };
    this.#timer = window.setTimeout(go);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = 0;
  }
}
