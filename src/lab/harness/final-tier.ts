/** V8 can keep code in a slow tier for seconds, at a steady speed that no warm-up can tell from the final one. */
import { setFlagsFromString } from 'node:v8';
import { compileFunction } from 'node:vm';

/**
 * A loop that Maglev inlines runs in that middle tier until its caller has made about 15,000 calls. Without inlining, the
 * loop reaches TurboFan by its own iterations. TurboFan still inlines.
 */
export const NO_MAGLEV_INLINING = '--no-maglev-inlining';

/** The functions below need this. A worker takes no V8 flags of its own, so call it in the main thread. */
export function allowForcedOptimization(): void {
  setFlagsFromString('--allow-natives-syntax');
}

/**
 * Has TurboFan compile a function and inline its callees, as V8 would after thousands of calls. Pass only a function of the
 * harness: after a deoptimization, V8 may not optimize it again by itself.
 */
export function optimizeOnNextCall(loop: object): void {
  compileFunction('%PrepareFunctionForOptimization(loop); %OptimizeFunctionOnNextCall(loop);', ['loop'])(loop);
}

let askV8: ReturnType<typeof compileFunction> | undefined;

/** Returns whether a function's next call runs TurboFan's code. */
export function isInFinalTier(loop: object): boolean {
  askV8 ??= compileFunction('return %ActiveTierIsTurbofan(loop);', ['loop']);
  return askV8(loop);
}
