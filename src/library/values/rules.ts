/** How the copies of channels, pools and teams differ. */
import type { BufferRules } from './buffers.ts';

export interface Rules extends BufferRules {
  /** Whether Buffers arrive as Buffers. Otherwise they arrive as Uint8Arrays. */
  readonly keepsBuffers?: boolean | undefined;
  /** Whether the value was thrown. It is then treated as a field of an error. */
  readonly isThrown?: boolean;
  /**
   * A transport that carries only bytes also rejects shared memory and the objects of Node.js, with its own error.
   *
   * @param found - the class of the part, and where it is.
   */
  readonly refuse?: (part: unknown, found: string) => Error;
  /** Whether the fields of an error are left out if they have memory that is not shared. */
  readonly errorsNeedSharing?: boolean;
  /** Returns what takes the place of a new array that has only numbers. */
  readonly adoptNumbers?: (numbers: number[]) => number[];
}
