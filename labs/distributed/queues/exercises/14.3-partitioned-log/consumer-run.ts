/** Runs the consumers of one partition, each until it crashes, and records what they write. */
import { counted, frozenCopy, shown } from 'crosscore/exercise';
import type { Program } from './log-checks.ts';
import type { LogRecord, Partition, Row, Store } from './solution.ts';

const MAX_FETCHED = 10;
const MAX_METADATA_LENGTH = 200;

export interface Scenario {
  readonly records: readonly LogRecord[];
  /** How many calls each consumer completes before it crashes. The one after these does not crash. */
  readonly lifetimes: readonly number[];
  /** Asked before each call: how many more records arrive. Default: all are there from the start. */
  arrivals?(): number;
  /** Asked at each fetch: how many entries it returns at most. */
  fetchLimit?(): number;
}

export interface ConsumerRun {
  /** The values of each key at the end. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** Of all consumers together. */
  readonly calls: number;
  /** For each crash: the last write before it. */
  readonly crashes: readonly string[];
  /** Why the run ended early. */
  readonly complaint: string | undefined;
}

function copyOf({ values, metadata }: Row): Row {
  return { values: [...values], ...(metadata !== undefined && { metadata: JSON.parse(JSON.stringify(metadata)) }) };
}

function checkRow(row: Row): void {
  if (!Array.isArray(row?.values)) throw new Error(`Expected a row with an array of values, found ${shown(row)}.`);
  frozenCopy(row.metadata); // JSON would silently drop the contents of a Set.
  const length = JSON.stringify(row.metadata)?.length ?? 0;
  if (length > MAX_METADATA_LENGTH)
    throw new Error(
      `A row's metadata has grown to ${length} characters, and at most ${MAX_METADATA_LENGTH} are allowed.`,
    );
}

/** A call that breaks a rule of the handout throws, so that the diagnosis has the learner's line. */
export function runConsumers(program: Program, group: string, scenario: Scenario): ConsumerRun {
  const { records, lifetimes, arrivals = () => records.length, fetchLimit = () => MAX_FETCHED } = scenario;
  const log = program.createPartition();
  const keys = new Set(records.map(({ key }) => key));
  const rows = new Map<string, Row>();
  const crashes: string[] = [];
  let [length, calls, callsLeft, lastWrite] = [0, 0, 0, ''];
  /** The first error other than a crash. It fails the run even if the consumer catches it. */
  let violation: unknown;

  const produce = (count: number): void => {
    for (const end = Math.min(length + count, records.length); length < end; ) log.append({ ...records[length++] });
  };
  /** A call that can crash. After a crash all calls throw, so that a `finally` block cannot outlive it. */
  function call<Args extends unknown[], Result>(body: (...args: Args) => Result): typeof body {
    return (...args) => {
      if (callsLeft-- <= 0) throw new Error('The consumer has crashed.');
      calls++;
      produce(arrivals());
      try {
        return body(...args);
      } catch (error) {
        violation ??= error;
        throw error;
      }
    };
  }
  const partition: Omit<Partition, 'append'> = {
    fetch: call((offset, maxCount) => {
      if (!(offset >= log.committed(group)))
        throw new Error(
          `The consumer fetches from ${shown(offset)}, but must resume at the committed offset, ${log.committed(group)}, or later.`,
        );
      return log.fetch(offset, Math.min(maxCount, fetchLimit())).map((entry) => ({ ...entry }));
    }),
    commit: call((name, offset) => {
      if (!Number.isInteger(offset) || offset > length)
        throw new Error(`The consumer commits offset ${shown(offset)}, but the partition ends at ${length}.`);
      log.commit(name, offset);
      lastWrite = `after committing offset ${offset}`;
    }),
    committed: call((name) => log.committed(name)),
  };
  const store: Store = {
    get: call((key) => {
      const row = rows.get(key);
      return row && copyOf(row);
    }),
    put: call((key, row) => {
      if (!keys.has(key)) throw new Error(`The consumer writes the row ${shown(key)}, but no record has that key.`);
      checkRow(row);
      rows.set(key, copyOf(row));
      lastWrite = `after writing the row ${shown(key)}, with offset ${log.committed(group)} committed`;
    }),
  };

  const consume = (): string | undefined => {
    const consumer = program.createConsumer(partition, group, store);
    if (typeof consumer?.poll !== 'function') return 'createConsumer must return an object with the function poll.';
    for (let start = log.committed(group); start < records.length; start = log.committed(group)) {
      const waiting = length - start;
      consumer.poll();
      if (callsLeft < 0) return;
      if (waiting > 0 && log.committed(group) === start)
        return `The partition has ${counted(length, 'record')}, but a poll left the committed offset at ${start}. It must commit the offset after the last record that it has processed.`;
      if (waiting === 0) produce(1);
    }
    consumer.poll(); // One that finds nothing must change nothing.
  };
  let complaint: string | undefined;
  produce(arrivals());
  for (callsLeft of [...lifetimes, Number.POSITIVE_INFINITY]) {
    lastWrite = 'before its first write';
    try {
      complaint = consume();
    } catch (error) {
      if (callsLeft >= 0) throw error;
    }
    if (violation) throw violation;
    if (complaint) break;
    if (callsLeft < 0) crashes.push(lastWrite);
  }
  const values = new Map([...rows].map(([key, row]) => [key, row.values]));
  return { values, calls, crashes, complaint };
}
