/** Makes the calls of a history, and compares each answer with the only one that snapshot isolation allows. */
import { inspect } from 'node:util';
import type { Step } from './histories.ts';
import type { Database, Transaction, Value } from './solution.ts';

export interface Program {
  open(): Database;
}

export interface Violation {
  /** The index of the step. */
  readonly at: number;
  /** Continues a sentence that ends with the step. */
  readonly clause: string;
}

interface Known {
  readonly name: string;
  readonly actual: Transaction;
  /** Its snapshot with its own writes. */
  readonly view: Map<string, Value | undefined>;
  readonly writes: Map<string, Value | undefined>;
  readonly beganAt: number;
  ended?: { readonly at: number; readonly isCommitted: boolean };
}

const SHOWN_ROWS = 8;
const METHODS = ['read', 'scan', 'write', 'delete', 'commit', 'abort'] as const;

export function text(value: unknown): string {
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, maxArrayLength: SHOWN_ROWS, depth: 2 });
}

/** What a history takes for granted: a database has all its functions, and shares no data with another one. */
export function checkOpen(program: Program): string | undefined {
  const database = program.open();
  if (typeof database?.begin !== 'function')
    return `Expected an object with the function begin from open(), found ${text(database)}.`;
  const writer = database.begin();
  const missing = METHODS.find((method) => typeof writer?.[method] !== 'function');
  if (missing) return `The transaction that begin() returns has no function ${missing}.`;
  const other = program.open();
  writer.write('x', 1);
  writer.commit();
  // Only after a commit of its own might the other database's snapshots be recent enough.
  const later = other.begin();
  later.write('y', 2);
  later.commit();
  if (other.begin().read('x') === 1)
    return "A write of 'x' to one database shows in another. Keep all data in variables that open() creates.";
}

/** @param nameOf - a transaction's name in the diagnosis, by its number. */
export function firstViolation(
  program: Program,
  steps: readonly Step[],
  nameOf: (by: number) => string = String,
): Violation | undefined {
  const database = program.open();
  const committed = new Map<string, Value | undefined>();
  const lastWriters = new Map<string, Known>();
  const all = new Map<number, Known>();

  function begin(by: number, beganAt: number): undefined {
    const actual = database.begin();
    all.set(by, { name: nameOf(by), actual, view: new Map(committed), writes: new Map(), beganAt });
  }

  function commit(own: Known, at: number): string | undefined {
    const found: unknown = own.actual.commit();
    if (typeof found !== 'boolean') return `gets ${text(found)} instead of true or false.`;
    const conflict = [...own.writes.keys()].find((key) => (lastWriters.get(key)?.ended?.at ?? -1) > own.beganAt);
    if (found && conflict !== undefined)
      return `succeeds. It must abort, because ${lastWriters.get(conflict)?.name} also wrote ${text(conflict)} and committed first.`;
    if (!found && conflict === undefined)
      return `is aborted without a conflict: ${own.writes.size > 0 ? 'no transaction that committed after it began wrote a key that it wrote' : 'it wrote nothing'}.`;
    own.ended = { at, isCommitted: found };
    for (const [key, value] of found ? own.writes : []) {
      committed.set(key, value);
      lastWriters.set(key, own);
    }
  }

  function perform(step: Step, at: number): string | undefined {
    const own = all.get(step.by) as Known;
    switch (step.kind) {
      case 'begin':
        return begin(step.by, at);
      case 'commit':
        return commit(own, at);
      case 'abort':
        own.actual.abort();
        own.ended = { at, isCommitted: false };
        return;
      case 'read': {
        const [found, expected] = [own.actual.read(step.key), own.view.get(step.key)];
        if (Object.is(found, expected)) return;
        return `gets ${text(found)} instead of ${text(expected)}. ${reason(own, step.key, found, all)}`;
      }
      case 'scan':
        return wrongScan(own, step.from, step.to, all);
      default: {
        const value = step.kind === 'write' ? step.value : undefined;
        if (value === undefined) own.actual.delete(step.key);
        else own.actual.write(step.key, value);
        own.view.set(step.key, value);
        own.writes.set(step.key, value);
      }
    }
  }

  for (const [at, step] of steps.entries()) {
    const clause = perform(step, at);
    if (clause) return { at, clause };
  }
}

function wrongScan(own: Known, from: string, to: string, all: ReadonlyMap<number, Known>): string | undefined {
  const found: unknown = own.actual.scan(from, to);
  const isInRange = (key: string): boolean => from <= key && key < to;
  const isRow = (row: unknown): boolean => Array.isArray(row) && row.length === 2 && typeof row[0] === 'string';
  if (!Array.isArray(found) || ![...found].every(isRow))
    return `gets ${text(found)} instead of an array of [key, value] pairs.`;
  const expected = [...own.view].filter(([key, value]) => isInRange(key) && value !== undefined);
  expected.sort(([a], [b]) => (a < b ? -1 : 1));
  const isSame = ([key, value]: unknown[], at: number): boolean =>
    key === found[at][0] && Object.is(value, found[at][1]);
  if (found.length === expected.length && expected.every(isSame)) return;
  const said = `gets ${text(found)} instead of ${text(expected)}.`;
  const rows = new Map<string, unknown>(found);
  for (const key of [...rows.keys(), ...expected.map(([key]) => key)]) {
    if (!isInRange(key)) return `${said} The key ${text(key)} is outside the range.`;
    if (Object.is(rows.get(key), own.view.get(key))) continue;
    const row = `gets ${rows.has(key) ? text(rows.get(key)) : 'no row'} for ${text(key)} instead of ${text(own.view.get(key))}.`;
    return `${Math.max(found.length, expected.length) > SHOWN_ROWS ? row : said} ${reason(own, key, rows.get(key), all)}`;
  }
  return `${said} A scan lists each existing key once, in the order of the operator <.`;
}

/** Why `own` must not see `found` as the value of `key`. */
function reason(own: Known, key: string, found: unknown, all: ReadonlyMap<number, Known>): string {
  if (found instanceof Object && text(found) === text(own.view.get(key))) return 'Return the value itself, not a copy.';
  if (own.writes.has(key)) return `A transaction must see its own last write or delete of ${text(key)}.`;
  const writers = [...all.values()].filter(({ writes }) => writes.has(key));
  // A missing key has other likely causes than a delete long ago.
  for (const { name, writes, ended } of found === undefined ? writers.slice(-1) : writers.reverse()) {
    if (!Object.is(writes.get(key), found)) continue;
    if (!ended) return `This is a dirty read: ${name} has not committed.`;
    if (!ended.isCommitted) return `This is a dirty read: ${name} was aborted.`;
    if (ended.at > own.beganAt) return `${name} committed after ${own.name} began, so it is not in the snapshot.`;
  }
  return `The snapshot must show ${text(key)} as it was when ${own.name} began.`;
}
