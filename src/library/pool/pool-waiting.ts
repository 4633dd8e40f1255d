/** The form in which an argument waits for a thread. */
import { nowMs } from '../threads/host.ts';
import { isCloneSlowerThan } from './pool-clone-cost.ts';
import { Encoded, MAX_WAITING_WORDS } from './pool-encoding.ts';
import { mayHaveGetters } from './pool-getters.ts';
import { withOwnBuffers } from './pool-own-buffers.ts';
import type { SparePolicy } from './pool-spares.ts';
import { type Encoding, Parked, type Posted, tryEncoding } from './pool-values.ts';

/** Parking must save this much. A port takes only 40 µs, but its call needs a spare copy to go to a busy thread. */
const PARKING_NS = 150_000;
/** The event loop visits every open port whenever another thread wakes it. */
const OPEN_PORT_NS = 50;

/**
 * The cheapest copy of the argument of a call that has to wait.
 *
 * @param pendingCalls - how many calls may have a port open.
 */
export function copyToWait(
  argument: Posted,
  target: Encoding,
  pendingCalls: number,
  spares: SparePolicy,
): Encoded | Posted {
  const { value, transfer } = argument;
  if (argument.mayFitInRing) {
    const encoded = new Encoded(target.keepsBuffers, MAX_WAITING_WORDS);
    if (tryEncoding(encoded, value, target)) return encoded;
  }
  const parkingNs = PARKING_NS + OPEN_PORT_NS * pendingCalls;
  return isCloneSlowerThan(parkingNs, value, transfer) ? park(argument, spares) : argument.snapshot();
}

function park(argument: Posted, spares: SparePolicy): Parked {
  const startMs = nowMs();
  const parked = Parked.from(withOwnBuffers(argument));
  // A transfer or a getter must take effect only once.
  if (argument.transfer.length > 0 || !spares.wantsSpare(nowMs() - startMs)) return parked;
  try {
    if (!mayHaveGetters(argument.value)) parked.spare = Parked.from(withOwnBuffers(argument));
  } catch {
    // The call does not need the spare, for which there may be no memory.
  }
  return parked;
}
