/** The form in which an argument waits for a thread. */
import { nowMs } from '../threads/host.ts';
import { Copy } from '../values/copy.ts';
import type { SparePolicy } from './pool-spares.ts';
import { type Encoding, Parked, Posted, type Unpacked } from './pool-values.ts';

/** Parking must save this much. A port takes only 40 µs, but its call needs a spare copy to go to a busy thread. */
const PARKING_NS = 150_000;
/** The event loop visits every open port whenever another thread wakes it. */
const OPEN_PORT_NS = 50;
/** These are rough times to clone a field and a byte. They only choose among copies that give the same value. */
const FIELD_NS = 150;
const BYTE_NS = 0.3;

/**
 * The cheapest copy of the argument of a call that has to wait.
 *
 * @param pendingCalls - how many calls may have a port open.
 */
export function copyToWait(
  { value, transfer }: Unpacked,
  { keepsBuffers }: Encoding,
  pendingCalls: number,
  spares: SparePolicy,
): Posted {
  const startMs = nowMs();
  const copy = Copy.of(value, { keepsBuffers, transfer, isKept: true });
  const posted = new Posted(copy.value, transfer, copy.notes);
  const ownBuffers = copy.ownBuffers ?? [];
  const bytes = ownBuffers.reduce((sum, { byteLength }) => sum + byteLength, copy.characters);
  const isSmall = FIELD_NS * copy.size + BYTE_NS * bytes <= PARKING_NS + OPEN_PORT_NS * pendingCalls;
  // What is transferred must leave the caller now.
  if (isSmall) return transfer.length === 0 ? posted : posted.snapshot();

  const spare = transfer.length === 0 && spares.wantsSpare(nowMs() - startMs) ? tryParking(posted) : undefined;
  // Cloning would copy the new buffers twice more: into the message and out of it.
  const parked = Parked.from(new Posted(copy.value, [...transfer, ...ownBuffers], copy.notes));
  parked.spare = spare;
  return parked;
}

/** A call does not need its spare, for which there may be no memory. */
function tryParking(posted: Posted): Parked | undefined {
  try {
    return Parked.from(posted);
  } catch {
    return undefined;
  }
}
