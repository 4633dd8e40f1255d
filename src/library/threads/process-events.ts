/**
 * The one wrapper of `process.emit` in this thread. Only a wrapper can precede all of the program's listeners, or hide an
 * event from them. All copies of the package share it, so the shape of its state must not change between versions.
 */
import { failingCode } from './exit.ts';
import { acrossVersions } from './host.ts';
import { intercept } from './intercept.ts';

/** It returns true to hide the event from the later hooks and from the listeners. */
type Hook = () => unknown;

/** An event that has no listeners. It shows whether calls still reach the wrapper. */
const PROBE = 'crosscore.probe';

const shared = /* @__PURE__ */ acrossVersions('process-events', () => ({
  hooks: new Map<unknown, readonly Hook[]>(),
  /** The last value of `process.emit` that is known to reach the wrapper. */
  checkedEmit: undefined as unknown,
  wasProbed: false,
}));

/**
 * Calls `hook` before the listeners of each such event, and once however often it was added. Another package can remove the
 * wrapper just before the event, so whatever must not be skipped needs a listener too.
 */
export function hookProcessEvent(event: 'beforeExit' | 'exit', hook: Hook, place: 'first' | 'last' = 'last'): void {
  // signal-exit, which execa uses, assigns its own copy of `process.emit` whenever it adds or removes its signal listeners.
  if (shared.hooks.size === 0)
    for (const change of ['newListener', 'removeListener'])
      process.on(change, () => void Promise.resolve().then(ensureWrapper));
  const hooks = shared.hooks.get(event) ?? [];
  if (!hooks.includes(hook)) shared.hooks.set(event, place === 'first' ? [hook, ...hooks] : [...hooks, hook]);
  ensureWrapper();
}

/** It leaves a wrapper around ours alone. Two packages that each restore theirs would otherwise wrap each other without end. */
function ensureWrapper(): void {
  if (process.emit === shared.checkedEmit) return;
  shared.wasProbed = false;
  if (shared.checkedEmit) (process as NodeJS.EventEmitter).emit(PROBE);
  if (!shared.wasProbed) intercept(process, 'emit', runHooks);
  shared.checkedEmit = process.emit;
}

function runHooks(emit: () => unknown, args: unknown[]): unknown {
  const [event] = args;
  if (event === PROBE) shared.wasProbed = true;
  if (shared.hooks.get(event)?.some((hook) => hook() === true)) return false;
  if (event === 'exit') args[1] = failingCode(args[1]);
  return emit();
}
