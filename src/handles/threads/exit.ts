/**
 * What the library does when this thread exits: before, among and after the program's `exit` listeners.
 *
 * No listener can stay the first or the last, so those two phases intercept `process.emit`, once a thread needs them. If the
 * program has replaced that method since, the library's one listener runs all three.
 */
import { perThread } from './host.ts';
import { intercept } from './intercept.ts';

/** It runs once, however often it was added. */
type Hook = (code: number) => void;

const state = /* @__PURE__ */ perThread('exit', () => ({
  before: new Set<Hook>(),
  among: new Set<Hook>(),
  after: new Set<Hook>(),
  hasListener: false,
  hasInterceptor: false,
  isInInterceptor: false,
}));

/** Whether the event loop will not turn again. Only Node.js knows that in a listener that precedes all hooks. */
export function isExiting(): boolean {
  return (process as { _exiting?: boolean })._exiting === true;
}

export function beforeExitListeners(hook: Hook): void {
  state.before.add(hook);
  interceptExit();
  listen();
}

export function amongExitListeners(hook: Hook): void {
  state.among.add(hook);
  listen();
}

/** It adds no listener, which would move the hooks of `amongExitListeners` ahead of the program's. */
export function afterExitListeners(hook: Hook): void {
  state.after.add(hook);
  interceptExit();
}

function listen(): void {
  if (state.hasListener) return;
  state.hasListener = true;
  process.on('exit', (code) => {
    if (isExiting()) run(state.before, code);
    run(state.among, code);
    if (isExiting() && !state.isInInterceptor) run(state.after, code);
  });
}

function interceptExit(): void {
  if (state.hasInterceptor) return;
  state.hasInterceptor = true;
  intercept(process, 'emit', (emit, [event, code]) =>
    event === 'exit' && isExiting() ? aroundListeners(emit, code as number) : emit(),
  );
}

function aroundListeners(emit: () => unknown, code: number): unknown {
  state.isInInterceptor = true;
  // A listener that calls process.exit() ends the thread without returning.
  intercept(process, 'exit', (exit) => {
    run(state.after, code);
    return exit();
  });
  try {
    run(state.before, code);
    return emit();
  } finally {
    run(state.after, code);
  }
}

function run(hooks: Set<Hook>, code: number): void {
  for (const hook of hooks) {
    hooks.delete(hook);
    hook(code);
  }
}
