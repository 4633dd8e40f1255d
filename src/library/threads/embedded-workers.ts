/** Each worker as one ES module, for bundled programs. scripts/build/bundle.mjs fills them in. */
export const POOL_WORKER: string = '';
export const TEAM_WORKER: string = '';
