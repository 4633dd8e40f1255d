/**
 * What the library does when this thread exits: among and after the program's `exit` listeners.
 *
 * These hooks wrap no method of `process` before the exit has begun. Packages such as signal-exit restore their own copies of them,
 * which would remove the wrapper. If a worker's hooks do not run, its parent cleans up, as after `terminate()`.
 */
import { perThread } from './host.ts';
import { intercept } from './intercept.ts';

/** It runs once, however often it was added. */
type Hook = (code: number) => void;

/** Node.js keeps these undocumented members for packages that observe the exit. */
interface ExitingProcess {
  readonly _exiting?: boolean;
  /** Ends the thread, as the last step of `process.exit()` and of a worker's crash. */
  reallyExit?(code: number): void;
}

const hooks = /* @__PURE__ */ perThread('exit-hooks', () => ({ among: new Set<Hook>(), after: new Set<Hook>() }));

/** Whether the event loop will not turn again. Only Node.js knows that in a listener that precedes all hooks. */
export function isExiting(): boolean {
  return (process as ExitingProcess)._exiting === true;
}

/** Node.js has read the exit code before a hook can set `process.exitCode`. Returns the code to pass on after the hooks. */
export function failingCode(code: unknown): unknown {
  return code === 0 && isExiting() ? Number(process.exitCode ?? 0) : code;
}

export function amongExitListeners(hook: Hook): void {
  if (hooks.among.size === 0) process.once('exit', (code) => run(hooks.among, code));
  hooks.among.add(hook);
}

export function afterExitListeners(hook: Hook): void {
  // It is prepended, because a listener that throws or calls process.exit() skips the later ones.
  if (hooks.after.size === 0) process.prependListener('exit', scheduleLastHooks);
  hooks.after.add(hook);
}

/** No listener can stay the last. After them, a thread calls `reallyExit`, or runs its microtasks if it has run out of work. */
function scheduleLastHooks(code: number): void {
  if (!isExiting()) return;
  intercept(process as ExitingProcess, 'reallyExit', (reallyExit, args) => {
    run(hooks.after, code);
    args[0] = failingCode(args[0]);
    return reallyExit();
  });
  void Promise.resolve().then(() => run(hooks.after, code));
}

function run(pending: Set<Hook>, code: number): void {
  for (const hook of pending) {
    pending.delete(hook);
    hook(code);
  }
}
