/** Calls a store's functions with its states and contexts as JSON texts, as a disk or a network would hold them. */
import { frozenCopy, shown, type Verdict } from 'crosscore/exercise';
import type { Value, Write } from './solution.ts';

export interface Store<State = unknown, Context = unknown> {
  init(replica: string): State;
  get(state: State): { readonly values: readonly Value[]; readonly context: Context };
  put(state: State, write: Omit<Write, 'context'> & { readonly context: Context | null }): State;
  sync(local: State, remote: State): State;
}

class WrongType extends Error {}

/** The verdict of `check`, or the diagnosis if a serialized store returns a value of the wrong type meanwhile. */
export function withTypesChecked(check: () => Verdict): Verdict {
  try {
    return check();
  } catch (error) {
    if (error instanceof WrongType) return error.message;
    throw error;
  }
}

export function serialized(program: Store, replica: string): Store<string, string> {
  const json = (what: string, data: unknown): string => jsonOf(what, data, replica);
  return {
    init: (name) => json('state from init()', program.init(name)),
    get(state) {
      const result = program.get(JSON.parse(state));
      if (!Array.isArray(result?.values))
        throw new WrongType(`Expected { values, context } with an array of values from get(), found ${shown(result)}.`);
      return { values: result.values, context: json('context from get()', result.context) };
    },
    put: (state, write) =>
      json(
        'state from put()',
        program.put(JSON.parse(state), { ...write, context: JSON.parse(write.context ?? 'null') }),
      ),
    sync: (local, remote) => json('state from sync()', program.sync(JSON.parse(local), JSON.parse(remote))),
  };
}

function jsonOf(what: string, data: unknown, replica: string): string {
  if (data === undefined) throw new WrongType(`Expected a ${what}, found undefined.`);
  try {
    frozenCopy(data);
  } catch (error) {
    throw new WrongType(
      `The ${what} is not a JSON value at replica ${JSON.stringify(replica)}. ${(error as Error).message}`,
    );
  }
  return JSON.stringify(data);
}
