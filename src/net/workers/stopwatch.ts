/** Adds up where the thread of a node spends its time. Each thread has its own copy of this module. */

/**
 * `copying` includes freezing. `link`: writing to and reading from a ring or a port, and waking the receiver. `program`: the
 * node's handlers. `runtime`: timers, faults and dispatch.
 */
export const PARTS = ['json', 'copying', 'link', 'program', 'runtime'] as const;

export type Part = (typeof PARTS)[number];

/** In milliseconds. */
export type Profile = Record<Part, number>;

export function profileOf(msOf: (part: Part) => number): Profile {
  return Object.fromEntries(PARTS.map((part) => [part, msOf(part)])) as Profile;
}

let profile: Profile | undefined;
/** `null`: the thread polls or sleeps, which is not counted. */
let current: Part | null = null;
let sinceMs = 0;

/** Starts from zero. Before the first call, `enter` reads no clock. @returns the times so far, which go on growing. */
export function startStopwatch(): Profile {
  profile = profileOf(() => 0);
  current = null;
  return profile;
}

/** Charges the time from now on to that part. @returns the part so far. */
export function enter(part: Part | null): Part | null {
  if (profile === undefined) return null;
  const [last, nowMs] = [current, performance.now()];
  if (last !== null) profile[last] += nowMs - sinceMs;
  current = part;
  sinceMs = nowMs;
  return last;
}

/** The time since the last `enter` was spent polling. */
export function discard(): void {
  current = null;
}

/** `work(input)`, charged to that part. */
export function timed<Input, Output>(part: Part, work: (input: Input) => Output, input: Input): Output {
  const last = enter(part);
  const output = work(input);
  enter(last);
  return output;
}
