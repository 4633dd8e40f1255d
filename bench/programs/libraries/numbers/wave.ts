/** Takes about 20 ns. */
export default function wave(x: number): number {
  return Math.sin(x) * Math.sqrt(x);
}

export function waves(part: Float64Array, into: Float64Array = part): Float64Array {
  for (let i = 0; i < part.length; i++) into[i] = wave(part[i]);
  return into;
}

/** Programs that cut the numbers themselves make this many parts. */
export const PARTS = 16;

export function sharedCopyOf(numbers: Float64Array): Float64Array {
  const copy = new Float64Array(new SharedArrayBuffer(numbers.byteLength));
  copy.set(numbers);
  return copy;
}

/** `wave` is mapped over the same numbers `count` times, each time into a new or a cleared array. */
export interface Numbers {
  readonly numbers: Float64Array;
  readonly count: number;
}
