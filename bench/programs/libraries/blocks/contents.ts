/** The blocks of a stream. One value per cache line is written and read, so that all lines move but little is computed. */
export interface Blocks {
  /** Floats in a block. */
  readonly length: number;
  /** Blocks that may be on their way. */
  readonly inFlight: number;
  readonly count: number;
}

const LINE_FLOATS = 16;

export function write<Block extends Float32Array>(into: Block, index: number): Block {
  for (let at = 0; at < into.length; at += LINE_FLOATS) into[at] = ((index + at) & 0xffff) + 0.5;
  return into;
}

export function matches(block: Float32Array, index: number): boolean {
  for (let at = 0; at < block.length; at += LINE_FLOATS) if (block[at] !== ((index + at) & 0xffff) + 0.5) return false;
  return true;
}
