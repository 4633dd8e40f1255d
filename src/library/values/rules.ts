/** How the copies of channels, pools and teams differ. */
import type { BufferRules } from './buffers.ts';
import type { Key } from './notes.ts';

export interface Rules extends BufferRules {
  /** Whether Buffers arrive as Buffers. Otherwise they arrive as Uint8Arrays. */
  readonly keepsBuffers?: boolean;
  /** Whether the value is the library's own list of items. A small part that they share may be copied more than once. */
  readonly isList?: boolean;
  /** Whether the value was thrown. It is then treated as a field of an error. */
  readonly isThrown?: boolean;
  /** A transport that carries only bytes throws its own error for what it cannot carry, such as shared memory. */
  readonly refuse?: (found: string, key: Key) => never;
  /** Whether the fields of an error are left out if they have memory that is not shared. */
  readonly errorsNeedSharing?: boolean;
  /** Returns what takes the place of a new array that has only numbers. */
  readonly adoptNumbers?: (numbers: number[]) => number[];
}
