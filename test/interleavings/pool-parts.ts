/** The parts of a pool that use shared memory. The checker does not model its workers and ports. */
export { createLink, Link } from '../../src/library/pool/pool-link.ts';
export { parcelOf } from '../../src/library/pool/pool-values.ts';
export { createEvent, Waiter } from '../../src/library/pool/pool-waiter.ts';
