/** Random interleavings of transactions, as lists of calls. */
import type { Random } from 'crosscore/exercise';
import type { Value } from './solution.ts';

export type Call =
  | { readonly kind: 'begin' | 'commit' | 'abort' }
  | { readonly kind: 'read' | 'delete'; readonly key: string }
  | { readonly kind: 'write'; readonly key: string; readonly value: Value }
  | { readonly kind: 'scan'; readonly from: string; readonly to: string };

/** A call of the transaction with the number `by`. */
export type Step = Call & { readonly by: number };

export interface Shape {
  readonly calls: number;
  readonly maxOpen: number;
  /** Avoids conflicts: of concurrent transactions, only one writes to the database, or to each key. */
  readonly oneWriterPer?: 'database' | 'key';
}

const PLAIN_KEYS = ['x', 'y', 'z'];
const KEYS = [
  ...['', ' ', 'a', 'a,b', 'a:1', 'ab', 'B', 'é', '9', '10', '09', '-1', '__proto__', 'constructor', 'toString', '鍵'],
  // The operator < compares UTF-16 code units, so it puts the first of these before the second.
  ...['\u{1f511}', '\uff5e'],
  ...Array.from({ length: 22 }, (_, n) => `k${n}`),
];
/** They fill a database up to its 100 keys. */
const MORE_KEYS = Array.from({ length: 100 - KEYS.length }, (_, n) => `row${n}`);
const AFTER_ALL_KEYS = '\uffff';
const SCAN_ALL: Call = { kind: 'scan', from: '', to: AFTER_ALL_KEYS };
const ODD_VALUES: readonly Value[] = [
  0,
  -1,
  '',
  '0',
  null,
  false,
  Number.NaN,
  Object.freeze({ id: 1 }),
  Object.freeze([]),
];
/** What a database might mistake for its own mark of a deleted key. */
const FALSE_TOMBSTONES: readonly Value[] = [
  ...['deleted', 'tombstone'].flatMap((word) => [word, `__${word}__`]).flatMap((word) => [word, word.toUpperCase()]),
  Object.freeze({ deleted: true, tombstone: true }),
  Symbol('deleted'),
  () => undefined,
];

interface Open {
  readonly by: number;
  readonly written: Set<string>;
  /** What concurrent transactions have written. */
  readonly taken: Set<string>;
}

function pick<Item>(items: readonly Item[], random: Random): Item {
  return items[random.below(items.length)];
}

function update(by: number, key: string, value: Value, random: Random): Step {
  return random.below(4) === 0 ? { by, kind: 'delete', key } : { by, kind: 'write', key, value };
}

/** All transactions end, and then a last one reads the whole database. */
export function randomHistory({ calls, maxOpen, oneWriterPer }: Shape, random: Random): Step[] {
  const isPlain = calls < 30;
  const pool = isPlain ? PLAIN_KEYS : KEYS;
  const keys = random.shuffled(pool).slice(0, pick([2, 3, 3, 5, 8, 40], random));
  const bounds = [...keys, pick(pool, random), pick(pool, random), '', AFTER_ALL_KEYS];
  const boundOr = (widest: string): string => pick([pick(bounds, random), widest], random);
  // Repeated values hide a conflict from a database that compares values instead of versions.
  const values = isPlain ? undefined : pick([undefined, [0, 1], ODD_VALUES, ODD_VALUES, FALSE_TOMBSTONES], random);
  const meanCalls = pick(calls > 100 ? [3, 5, 10, 60] : [3, 5], random);
  const steps: Step[] = [];
  const open: Open[] = [];
  let count = 0;

  function begin(): Step {
    open.push({ by: ++count, written: new Set(), taken: new Set(open.flatMap(({ written }) => [...written])) });
    return { by: count, kind: 'begin' };
  }
  function end(): Step {
    const [{ by }] = open.splice(random.below(open.length), 1);
    return { by, kind: random.below(6) === 0 ? 'abort' : 'commit' };
  }
  function access({ by, written, taken }: Open, key: string): Step {
    const unit = oneWriterPer === 'database' ? '' : key;
    if (random.below(2) === 0 && !(oneWriterPer && taken.has(unit))) {
      written.add(unit);
      for (const other of open) if (other.by !== by) other.taken.add(unit);
      return update(by, key, values ? pick(values, random) : steps.length, random);
    }
    if (random.below(3) > 0) return { by, kind: 'read', key };
    return { by, kind: 'scan', from: boundOr(''), to: boundOr(AFTER_ALL_KEYS) };
  }

  while (steps.length < calls) {
    if (open.length === 0 || (open.length < maxOpen && random.below(3) === 0)) steps.push(begin());
    else steps.push(random.below(meanCalls) === 0 ? end() : access(pick(open, random), pick(keys, random)));
  }
  while (open.length > 0) steps.push(end());
  steps.push(begin());
  for (const key of keys) steps.push({ by: count, kind: 'read', key });
  return [...steps, { by: count, ...SCAN_ALL }];
}

/**
 * For each key, a long transaction begins, and a short one may then update the key. Many more update only the first key.
 * Much later, another short one may update the key. Then the long one reads, updates its key and tries to commit.
 */
export function longHistory(commits: number, random: Random): Step[] {
  const allKeys = [...random.shuffled(KEYS), ...MORE_KEYS];
  const keys = allKeys.slice(0, pick([4, 12, 40, 63], random));
  const steps: Step[] = [];
  let count = keys.length;
  function short(key: string, times: number): void {
    for (let done = 0; done < times; done++) {
      const by = count++;
      steps.push({ by, kind: 'begin' }, update(by, key, by, random), { by, kind: 'commit' });
    }
  }

  if (random.below(3) === 0) {
    const by = count++;
    const writes = allKeys.map((key, value): Step => ({ by, kind: 'write', key, value: -1 - value }));
    steps.push({ by, kind: 'begin' }, ...writes, { by, kind: 'commit' });
  }
  for (const key of keys) short(key, random.below(3));
  for (const [by, key] of keys.entries()) {
    steps.push({ by, kind: 'begin' });
    short(key, random.below(3));
  }
  short(keys[0], commits);
  for (const [by, key] of random.shuffled([...keys.entries()])) {
    if (random.below(4) === 0) short(key, 1);
    steps.push({ by, kind: 'read', key }, { by, ...SCAN_ALL }, update(by, key, by, random), { by, kind: 'commit' });
    short(keys[0], random.below(Math.ceil(commits / keys.length)));
  }
  return steps;
}
