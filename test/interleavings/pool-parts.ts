/** The parts of a pool that use shared memory. The checker does not model its workers and ports. */
export { createLink, Link } from '../../src/handles/pool/pool-link.ts';
export { parcelOf } from '../../src/handles/pool/pool-values.ts';
export { createEvent, Waiter } from '../../src/handles/pool/pool-waiter.ts';
