/** For a worker that simulates a user's module. Its stack holds the deepest recursion that call-depth.ts allows. */
export const CHECKER_LIMITS = { stackSizeMb: 64 } as const;
