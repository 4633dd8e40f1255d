/** The form in which an argument waits for a thread. */
import { isCloneSlowerThan } from './pool-clone-cost.ts';
import { Encoded, MAX_WAITING_WORDS } from './pool-encoding.ts';
import { withOwnBuffers } from './pool-own-buffers.ts';
import { type Encoding, Parked, type Posted } from './pool-values.ts';

/** Parking must save this much. A port takes only 40 µs, but its call cannot be sent ahead to a busy thread. */
const PARKING_NS = 150_000;
/** The event loop visits every open port whenever another thread wakes it. */
const OPEN_PORT_NS = 50;

/**
 * The cheapest copy of the argument of a call that has to wait.
 *
 * @param pendingCalls - how many calls may have a port open.
 */
export function copyToWait(argument: Posted, target: Encoding, pendingCalls: number): Encoded | Posted {
  const { value, transfer } = argument;
  if (argument.mayFitInRing) {
    const encoded = new Encoded(target.keepsBuffers, MAX_WAITING_WORDS);
    if (encoded.encode(value)) return encoded;
  }
  const parkingNs = PARKING_NS + OPEN_PORT_NS * pendingCalls;
  return isCloneSlowerThan(parkingNs, value, transfer) ? Parked.from(withOwnBuffers(argument)) : argument.snapshot();
}
