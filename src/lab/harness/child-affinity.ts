/** On Linux, the threads and processes that a pinned thread starts inherit its one CPU, so no pool could show a speedup. */
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import workerThreads from 'node:worker_threads';
import { threadAffinity } from '../../machine/affinity.ts';

/** Gives these CPUs to the workers and child processes of the calling thread, which stays pinned. Call it once. */
export function setChildAffinity(cpus: readonly number[]): void {
  const affinity = threadAffinity();
  if (typeof affinity === 'string' || affinity.allow === undefined) return;
  const { allow, save } = affinity;
  const unpinned = <Result>(call: () => Result): Result => {
    const restore = save();
    allow(cpus);
    try {
      return call();
    } finally {
      restore();
    }
  };
  const handler: ProxyHandler<() => unknown> = {
    apply: (...args) => unpinned(() => Reflect.apply(...args)),
    construct: (...args) => unpinned(() => Reflect.construct(...args)),
  };
  const wrap = (owner: object, key: string): boolean =>
    Reflect.set(owner, key, new Proxy(Reflect.get(owner, key), handler));
  wrap(workerThreads, 'Worker');
  wrap(childProcess.ChildProcess.prototype, 'spawn');
  for (const key of ['spawnSync', 'execSync', 'execFileSync']) wrap(childProcess, key);
  wrap(os, 'availableParallelism'); // pools take their size from it
  syncBuiltinESMExports();
}
