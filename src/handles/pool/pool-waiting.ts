/** The form in which an argument waits for a thread. */
import { nowMs } from '../threads/host.ts';
import { estimateClone } from './pool-clone-cost.ts';
import { Encoded } from './pool-encoding.ts';
import { withOwnBuffers } from './pool-own-buffers.ts';
import { type Encoding, Parked, type Posted } from './pool-values.ts';

/** Parking must save this much. A port takes only 40 µs, but its call must be unparked to go to a busy thread. */
const PARKING_NS = 150_000;
/** The event loop visits every open port whenever another thread wakes it. */
const OPEN_PORT_NS = 50;
/** A deeper value may be a long chain, which only a pool's thread has enough stack to deserialize. */
const MAX_UNPARKED_DEPTH = 16;
/** A function's arguments are mostly alike. After one with dates could not be encoded, so many more are not tried. */
const SKIPS_AFTER_FAILURE = 16;

const skipsLeft = /* @__PURE__ */ new WeakMap<Encoding, number>();

/**
 * The cheapest copy of the argument of a call that has to wait.
 *
 * @param pendingCalls - how many calls may have a port open.
 */
export function copyToWait(argument: Posted, target: Encoding, pendingCalls: number): Encoded | Posted {
  const { value, transfer } = argument;
  const encoded = tryEncoding(argument, target);
  if (encoded) return encoded;
  const parkingNs = PARKING_NS + OPEN_PORT_NS * pendingCalls;
  const { costNs, depth } = estimateClone(parkingNs, value, transfer);
  if (costNs <= parkingNs) return argument.snapshot();
  const startMs = nowMs();
  const parked = Parked.from(withOwnBuffers(argument));
  // What the caller has transferred cannot be kept for a second thread.
  if (transfer.length === 0 && depth <= MAX_UNPARKED_DEPTH) parked.parkingMs = nowMs() - startMs;
  return parked;
}

function tryEncoding({ value, obstacle }: Posted, target: Encoding): Encoded | undefined {
  if (obstacle === undefined) return undefined;
  const skips = skipsLeft.get(target) ?? 0;
  if (obstacle === 'date' && skips > 0) {
    skipsLeft.set(target, skips - 1);
    return undefined;
  }
  const encoded = new Encoded(target.keepsBuffers, 'waiting');
  if (encoded.encode(value)) return encoded;
  if (obstacle === 'date') skipsLeft.set(target, SKIPS_AFTER_FAILURE);
  return undefined;
}
