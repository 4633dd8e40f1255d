/** The calling loop, the same for every library. */
export const IN_FLIGHT = 1000;

export const DOUBLE = new URL('../request/double.ts', import.meta.url).href;

/** Calls with each integer below `count`. A new call starts whenever the oldest has returned. */
export async function callAll<Result>(
  count: number,
  call: (number: number) => Promise<Result>,
  take: (result: Result) => void,
  inFlight: number = IN_FLIGHT,
): Promise<void> {
  const pending = Array.from({ length: inFlight }, (_, i) => call(i));
  for (let i = 0; i < count; i++) {
    take(await pending[i % inFlight]);
    if (i + inFlight < count) pending[i % inFlight] = call(i + inFlight);
  }
}
