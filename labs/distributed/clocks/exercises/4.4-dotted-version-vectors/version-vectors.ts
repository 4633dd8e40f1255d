/** The two stores that dotted version vectors improve on: plain version vectors, keyed by server or by client. */
import type { Value } from './solution.ts';
import type { Store } from './store.ts';

export type Vector = readonly (readonly [name: string, count: number])[];

export function join(...vectors: Vector[]): Vector {
  const counts = new Map<string, number>();
  for (const [name, count] of vectors.flat()) counts.set(name, Math.max(count, counts.get(name) ?? 0));
  return [...counts];
}

export function increment(vector: Vector, name: string): Vector {
  return join(vector, [[name, (new Map(vector).get(name) ?? 0) + 1]]);
}

export function isAtMost(a: Vector, b: Vector): boolean {
  const counts = new Map(b);
  return a.every(([name, count]) => count <= (counts.get(name) ?? 0));
}

/** All siblings share one vector, so a write replaces either all of them or none. */
export const serverKeyed: Store<{ vector: Vector; values: Value[] }, Vector> = {
  init: () => ({ vector: [], values: [] }),
  get: ({ vector, values }) => ({ values, context: vector }),
  put: ({ vector, values }, { replica, value, context }) => ({
    vector: increment(join(vector, context ?? []), replica),
    values: isAtMost(vector, context ?? []) ? [value] : [...values, value],
  }),
  sync(local, remote) {
    if (isAtMost(remote.vector, local.vector)) return local;
    if (isAtMost(local.vector, remote.vector)) return remote;
    return { vector: join(local.vector, remote.vector), values: [...new Set([...local.values, ...remote.values])] };
  },
};

type Versions = readonly { readonly vector: Vector; readonly value: Value }[];

function newest(local: Versions, remote: Versions): Versions {
  const added = remote.filter((one) => !local.some(({ vector }) => isAtMost(one.vector, vector)));
  return [...local.filter((one) => !added.some(({ vector }) => isAtMost(one.vector, vector))), ...added];
}

/** Each sibling has a vector with an entry per client. It is exact as long as each client reads its own writes. */
export const clientKeyed: Store<Versions, Vector> = {
  init: () => [],
  get: (versions) => ({
    values: versions.map(({ value }) => value),
    context: join(...versions.map(({ vector }) => vector)),
  }),
  put: (versions, { client, value, context }) =>
    newest(versions, [{ vector: increment(context ?? [], client), value }]),
  sync: newest,
};
