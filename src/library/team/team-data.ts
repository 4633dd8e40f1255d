/** What each thread of a team has for itself: the module's functions, bound to its copy of the current data. */
import Module from 'node:module';
import { fileURLToPath } from 'node:url';
import { type Body, BoundBodies } from './bound-bodies.ts';
import type { DataCopy } from './data-copy.ts';

/** By name, in the same order in each thread. */
export async function importBodies(module: string): Promise<Map<string, Body>> {
  const exports = await import(/* webpackIgnore: true */ /* @vite-ignore */ module).catch((error) => {
    // The main script of a single executable can import only built-in modules.
    if (error?.code !== 'ERR_UNKNOWN_BUILTIN_MODULE' || !module.startsWith('file:')) throw error;
    return Module.createRequire(module)(fileURLToPath(module));
  });
  // The default export of a CommonJS module is its `exports`.
  const all = Object.entries<Body>({ ...exports.default, ...exports });
  return new Map(all.filter(([, value]) => typeof value === 'function'));
}

/** Data of the team lasts until it is replaced. That of a loop takes its place for that loop. */
export type Scope = 'team' | 'loop';

export class ThreadData {
  /** For the next loop. */
  bound!: BoundBodies;
  #ofTeam: BoundBodies | undefined;
  readonly #bodies: readonly Body[];
  readonly #args: Float64Array;

  constructor(bodies: readonly Body[], args: Float64Array) {
    this.#bodies = bodies;
    this.#args = args;
  }

  /** @param copy - undefined: return to the team's data. */
  update(scope: Scope, copy: DataCopy | undefined): void {
    this.bound = copy ? new BoundBodies(this.#bodies, copy, this.#args, scope === 'team') : this.#ofTeam!;
    if (scope === 'team') this.#ofTeam = this.bound;
  }
}
