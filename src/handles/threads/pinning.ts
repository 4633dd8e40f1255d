/** The option `pin` of teams and pools. The system calls are in `crosscore/machine`, which the main export must not import. */
import { typeError } from '../../memory/errors.ts';
import { quoted } from '../../memory/quoted.ts';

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
  pinThread(cpu: number): { readonly reason: string | null; unpin(): void };
}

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
export async function pinAs({ cpus, module }: Pinning, thread: number): Promise<() => void> {
  const { pinThread }: PinModule = await import(/* webpackIgnore: true */ /* @vite-ignore */ module);
  const { reason, unpin } = pinThread(cpus[thread % cpus.length]);
  if (reason !== null) warn(reason);
  return unpin;
}

function warn(reason: string): void {
  process.emitWarning(`A thread is not pinned. ${reason}`, { code: 'CROSSCORE_NOT_PINNED' });
}
