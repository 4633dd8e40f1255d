/** The warning that new objects run in JavaScript because they get no WebAssembly memory. */
import { hasWebAssembly } from './memory/memories.ts';
import { inherited } from './threads/threads.ts';

/** Its word is 1 once a thread has warned. */
const warned = inherited('fallbackWarning', 1);

/** Warns once for all threads. A program that runs without WebAssembly has chosen so, and gets no warning. */
export function warnOfFallback(): void {
  // [relaxed] only the first thread warns; pairs with the same exchange in the others
  if (!hasWebAssembly() || Atomics.exchange(warned, 0, 1) !== 0) return;
  process.emitWarning(
    'There is no address space for another WebAssembly memory, so new crosscore objects run in JavaScript. They are slower, and terminating a thread can close a queue that it uses. Keep fewer objects or workers alive, or raise ulimit -v.',
    { code: 'CROSSCORE_NOT_COMPILED' },
  );
}
