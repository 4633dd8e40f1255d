import { medianOf } from '../../src/lab/conclude/quantities.ts';

/** The share of a counter's additions that it lost. */
export const LOST_SHARE = medianOf('additions-lost', 'share', ({ figures }) => figures?.lostShare ?? Number.NaN);
