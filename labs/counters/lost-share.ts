import { medianOf } from '../../src/lab/conclude/quantities.ts';

/** The share of a counter's additions that it lost. Files before 1.3 have only their number. */
export const LOST_SHARE = medianOf(
  'additions-lost',
  'share',
  ({ ops, figures }) => figures?.lostShare ?? (figures?.lost ?? Number.NaN) / ops,
);
