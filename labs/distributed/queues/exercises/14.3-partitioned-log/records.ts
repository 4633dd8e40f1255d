/** Generated records, with the names and values that programs tend to get wrong. */
import type { Random } from 'crosscore/exercise';
import type { LogRecord } from './solution.ts';

/** The names in each set are easy to confuse, alone or when joined with a sequence number. */
const PRODUCER_SETS = [
  ['p1', 'p11', '__proto__'],
  ['host:1', 'host', ''],
  ['checkout-service-01a', 'checkout-service-01A', 'constructor'],
];
const KEYS = ['ann', 'bob', 'constructor', '', '__proto__', '10', 'a:b', 'Ann', 'ann '];
const VALUES = ['', 'x', 'x', '0', ' a, "b"|c:\n'];
/** Too long for a row's metadata. A log has it only once, because it makes a diagnosis hard to read. */
const LONG = { offset: 30, value: 'long'.repeat(60) };

export const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random.below(items.length)];

/** Gives each record the next sequence number of its producer. */
export function numbered(records: readonly Omit<LogRecord, 'sequence'>[]): LogRecord[] {
  const counts = new Map<string, number>();
  return records.map((record) => {
    const sequence = counts.get(record.producer) ?? 0;
    counts.set(record.producer, sequence + 1);
    return { ...record, sequence };
  });
}

/** Up to three records have plain names and different values, so that the first failures are easy to read. */
export function recordsOf(count: number, random: Random): LogRecord[] {
  const isPlain = count <= 3;
  const keys = isPlain ? KEYS.slice(0, 2) : random.shuffled(KEYS).slice(random.below(KEYS.length));
  const producers = isPlain ? PRODUCER_SETS[0].slice(0, 2) : pick(random, PRODUCER_SETS);
  const valueAt = (offset: number): string => {
    if (offset === LONG.offset) return LONG.value;
    return isPlain || random.below(2) === 0 ? `v${offset}` : pick(random, VALUES);
  };
  return numbered(
    Array.from({ length: count }, (_, i) => ({
      producer: pick(random, producers),
      key: pick(random, keys),
      value: valueAt(i),
    })),
  );
}
