/** Programs whose threads wait for something that never happens. Shared piece. */
import type { Core, Draft } from '../plan.ts';

/** They must end asleep, which is a deadlock, and not poll, which is a livelock. */
export function endsAsleep({ program, ...rest }: Draft, change: Partial<Core> = {}): Draft {
  return { ...rest, program: { ...program, ...change }, expects: ['deadlock'], claimedBy: 'waiting' };
}
