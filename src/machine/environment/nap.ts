/** How long a nap, the shortest timed sleep, really lasts. Windows ends a sleep only on a timer tick. */

/** What src/atomics/backoff.ts asks for. */
const NAP_MS = 0.01;
const NAPS = 8;

let measuredNs: number | undefined;

/** Measured once, so that a run's plan, its threads and its record agree. */
export function napNs(): number {
  measuredNs ??= measureNapNs();
  return measuredNs;
}

/** The lower quartile: the first nap may begin just before a tick, and on a busy machine others wait for a CPU. */
function measureNapNs(): number {
  const word = new Int32Array(new SharedArrayBuffer(4));
  const naps = Array.from({ length: NAPS }, () => {
    const startNs = process.hrtime.bigint();
    Atomics.wait(word, 0, 0, NAP_MS); // has no partner: it times out
    return Number(process.hrtime.bigint() - startNs);
  });
  return naps.sort((a, b) => a - b)[NAPS >> 2];
}
