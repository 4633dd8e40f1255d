/** Lets a team observe the blocking calls without a timeout that its functions make. */
import { perThread } from '../threads/host.ts';

export interface WaitWatcher {
  /**
   * Called after each sleep that no signal has ended. It throws to end the wait.
   *
   * @param users - returns the ids of the running threads that have opened the object.
   */
  check(call: string, waitedMs: number, users: () => readonly number[]): void;
  /** Whether the loop has failed or was aborted. */
  isLoopStopped(): boolean;
  /** The call has stopped waiting. */
  end(): void;
}

/** A team's module may import another copy of the package, as it does beside a bundle. */
export const waitWatcher = /* @__PURE__ */ perThread<{ current: WaitWatcher | undefined }>('waitWatcher', () => ({
  current: undefined,
}));
