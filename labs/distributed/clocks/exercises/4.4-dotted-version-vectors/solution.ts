/** One key of a store whose replicas all accept writes. It keeps concurrent writes side by side, as siblings. */

export type Value = string | number;

// #omit Define the types State and Context here, both JSON values, and your helper functions.
/** For each replica, the number of its writes that are known. Pairs, because a replica may be named `constructor`. */
type VersionVector = readonly (readonly [replica: string, count: number])[];

/** `replica` and `counter` are the dot, which identifies the write. */
interface Sibling {
  readonly replica: string;
  readonly counter: number;
  readonly value: Value;
}

export type Context = VersionVector;

export interface State {
  /** Covers the siblings and all writes that they have replaced. */
  readonly known: VersionVector;
  readonly siblings: readonly Sibling[];
}

const countOf = (vector: VersionVector, replica: string): number => vector.find(([name]) => name === replica)?.[1] ?? 0;
const covers = (vector: VersionVector, dot: Sibling): boolean => dot.counter <= countOf(vector, dot.replica);
const holds = ({ siblings }: State, dot: Sibling): boolean =>
  siblings.some(({ replica, counter }) => replica === dot.replica && counter === dot.counter);

function join(a: VersionVector, b: VersionVector): VersionVector {
  const replicas = new Set([...a, ...b].map(([replica]) => replica));
  return [...replicas].map((replica) => [replica, Math.max(countOf(a, replica), countOf(b, replica))]);
}
// #end

export interface Write {
  /** The replica that accepts the write. */
  readonly replica: string;
  readonly client: string;
  readonly value: Value;
  /** From the client's last `get`, at any replica. `null`: the client has not read the key. */
  readonly context: Context | null;
}

export default {
  init(_replica: string): State {
    // #hole init: return the state of a replica that knows no write
    return { known: [], siblings: [] };
    // #end
  },

  get(state: State): { values: Value[]; context: Context } {
    // #hole get: return the values of the siblings, and a context that stands for all writes known here
    return { values: state.siblings.map(({ value }) => value), context: state.known };
    // #end
  },

  put(state: State, write: Write): State {
    // #hole put: return the state with this write, and without the writes that its context stands for
    const { replica, value } = write;
    const seen = write.context ?? [];
    const counter = countOf(state.known, replica) + 1;
    const concurrent = state.siblings.filter((sibling) => !covers(seen, sibling));
    return {
      known: join(join(state.known, seen), [[replica, counter]]),
      siblings: [...concurrent, { replica, counter, value }],
    };
    // #end
  },

  /** `remote` is a state that another replica has now, or had at some time. */
  sync(local: State, remote: State): State {
    // #hole sync: return the state that knows the writes of both, and keeps those that neither has replaced
    const kept = local.siblings.filter((sibling) => holds(remote, sibling) || !covers(remote.known, sibling));
    const added = remote.siblings.filter((sibling) => !covers(local.known, sibling));
    return { known: join(local.known, remote.known), siblings: [...kept, ...added] };
    // #end
  },
};
