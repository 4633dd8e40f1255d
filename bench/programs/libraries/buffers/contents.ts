/** The contents of each buffer of a stream. */
export const BUFFER_BYTES = 2 ** 16;

/** Buffers that may be on their way: as many bytes as a default channel holds. */
export const IN_FLIGHT = 16;

const PATTERNS = Array.from({ length: 3 }, (_, nth) => new Uint8Array(BUFFER_BYTES).map((_, at) => (at + nth) % 251));

export function write<Bytes extends Uint8Array>(into: Bytes, index: number): Bytes {
  into.set(PATTERNS[index % PATTERNS.length]);
  return into;
}

export function matches(bytes: Uint8Array, index: number): boolean {
  return Buffer.compare(bytes, PATTERNS[index % PATTERNS.length]) === 0;
}
