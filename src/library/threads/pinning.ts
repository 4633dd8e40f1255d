/** The option `pin` of teams and pools. The system calls are in `crosscore/machine`, which the main export must not import. */
import { availableParallelism } from 'node:os';
import { typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { perThread } from './host.ts';

/** The result of `chooseCpus` of `crosscore/machine`. */
export interface Pinning {
  /** One for each thread; further threads start again at the first. Empty: no thread is pinned. */
  readonly cpus: readonly number[];
  /** Why this system cannot pin threads, or `null`. */
  readonly reason: string | null;
  /** The URL of the module with which a thread pins itself. */
  readonly module: string;
}

interface PinModule {
  pinThread(cpu: number, isOfTeam: boolean): { readonly reason: string | null; unpin(): void };
  withoutTeamPins<T>(action: () => T): T;
}

/** The module with which a team has pinned this thread. */
const teamPins = /* @__PURE__ */ perThread<{ module?: PinModule }>('teamPins', () => ({}));

/** Undefined if there is nothing to pin. */
export function pinningOf(pin: Pinning | undefined): Pinning | undefined {
  if (pin === undefined) return undefined;
  if (!Array.isArray(pin?.cpus) || typeof pin.module !== 'string')
    throw typeError(
      `Expected pin to come from crosscore/machine, found ${quoted(pin)}: write { pin: chooseCpus('cores') }.`,
    );
  if (pin.reason) warn(pin.reason);
  return pin.cpus.length > 0 ? pin : undefined;
}

/** Pins this thread, or warns. Returns the function that undoes it. */
export async function pinAs({ cpus, module }: Pinning, thread: number, owner: 'team' | 'pool'): Promise<() => void> {
  const pins: PinModule = await import(/* webpackIgnore: true */ /* @vite-ignore */ module);
  if (owner === 'team') teamPins.module = pins;
  const { reason, unpin } = pins.pinThread(cpus[thread % cpus.length], owner === 'team');
  if (reason !== null) warn(reason);
  return unpin;
}

/** Runs `action`, which starts a thread or counts CPUs, on the CPUs that this thread has apart from a team's pin. */
export function withoutTeamPins<T>(action: () => T): T {
  return teamPins.module ? teamPins.module.withoutTeamPins(action) : action();
}

/** As `os.availableParallelism()`, apart from a team's pin. */
export function availableCpus(): number {
  return withoutTeamPins(availableParallelism);
}

function warn(reason: string): void {
  process.emitWarning(`A thread is not pinned. ${reason}`, { code: 'CROSSCORE_NOT_PINNED' });
}
