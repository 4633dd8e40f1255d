import port from '../../../bench/peers/post-message.ts';
import { faulty } from './_faulty.ts';

let held: unknown;

/** It swaps each pair, so an even number of messages arrives in full. */
export default faulty(port, (message, nth) => {
  if (nth % 2 === 1) return [message, held];
  held = message;
  return [];
});
