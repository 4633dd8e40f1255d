/** Checks the partitioner, and one partition under retries, reordering and late commits. */
import { counted, type Generated, shown, type Verdict } from 'crosscore/exercise';
import { numbered, pick, recordsOf } from './records.ts';
import type program from './solution.ts';
import type { Entry, LogRecord, Partition } from './solution.ts';

export type Program = typeof program;

const KEY_COUNT = 1000;
const KEY_FAMILIES = [
  (i: number) => `user-${i}`,
  (i: number) => `${i}@example.org`,
  (i: number) => `${'tenant/'.repeat(20)}${i}/${'é'.repeat(100)}`,
];
const GROUPS = ['billing', 'search', 'constructor', '__proto__', '', 'Billing'];

export function checkPartitioner(program: Program, { size }: Generated): Verdict {
  for (const keyOf of KEY_FAMILIES) {
    const keys = Array.from({ length: KEY_COUNT }, (_, i) => keyOf(i));
    const counts = Array.from({ length: size }, () => 0);
    for (const key of [...keys, '', '__proto__', '😀']) {
      const [found, again] = [program.partitionOf(key, size), program.partitionOf(key, size)];
      if (!Number.isInteger(found) || found < 0 || found >= size)
        return `Expected an integer from 0 to ${size - 1} from partitionOf(${shown(key)}, ${size}), found ${shown(found)}.`;
      if (again !== found)
        return `The key ${shown(key)} went to partition ${found} and then to ${shown(again)}, so its records have no common order.`;
      counts[found]++;
    }
    const share = KEY_COUNT / size;
    const skewed = counts.findIndex((count) => count < share / 4 || count > 2 * share);
    // Other counts can share a factor with the multiplier of a good hash function.
    if (skewed >= 0 && Number.isInteger(Math.log2(size)))
      return `Of 1,000 keys such as ${shown(keys[17])}, partition ${skewed} of ${size} gets ${counts[skewed]}, but its share is ${Math.round(share)}.`;
  }
}

function missingFunction(program: Program): Verdict {
  const partition = program.createPartition();
  const missing = (['append', 'fetch', 'commit', 'committed'] as const).find(
    (name) => typeof partition?.[name] !== 'function',
  );
  if (missing) return `createPartition must return an object with the function ${missing}.`;
}

const nameOf = ({ producer, sequence }: LogRecord): string => `record ${sequence} of producer ${shown(producer)}`;

function wrongFetch(partition: Partition, log: readonly LogRecord[], offset: number, maxCount: number): Verdict {
  const found = partition.fetch(offset, maxCount);
  const expected = log.slice(offset, offset + maxCount).map((record, i): Entry => ({ ...record, offset: offset + i }));
  const call = `With ${counted(log.length, 'record')} in the partition, fetch(${offset}, ${maxCount})`;
  if (!Array.isArray(found)) return `${call} returned ${shown(found)}, which is not an array.`;
  if (found.length !== expected.length)
    return `${call} must return ${expected.length} of them, but returned ${found.length}.`;
  const at = expected.findIndex((entry, i) =>
    Object.entries(entry).some(([field, value]) => found[i]?.[field as keyof Entry] !== value),
  );
  if (at >= 0) return `${call} returned ${shown(found[at])} in place of ${shown(expected[at])}.`;
}

function wrongNext(partition: Partition, record: LogRecord, offset: number): Verdict {
  const found = partition.append({ ...record });
  if (found !== offset)
    return `Appending ${nameOf(record)} returned ${shown(found)}, but it is that producer's next record and belongs at offset ${offset}.`;
}

function wrongRetry(partition: Partition, record: LogRecord, offset: number): Verdict {
  const found = partition.append({ ...record });
  if (found !== offset)
    return `A retry of ${nameOf(record)} returned ${shown(found)}, but that record is already stored at offset ${offset}.`;
}

function wrongEarly(partition: Partition, record: LogRecord, missing: LogRecord): Verdict {
  const found = partition.append({ ...record });
  if (found !== null)
    return `Appending ${nameOf(record)} returned ${shown(found)} instead of null, although it has overtaken record ${missing.sequence}, which is still missing.`;
}

/** Appends `size` records to each of two partitions. With `isFaulty`, requests also arrive early, and again at any later time. */
export function checkAppends(program: Program, { size, random }: Generated, isFaulty: boolean): Verdict {
  const malformed = missingFunction(program);
  if (malformed) return malformed;
  const runs = [0, 1].map(() => ({
    partition: program.createPartition(),
    waiting: recordsOf(size, random),
    log: [] as LogRecord[],
  }));
  while (runs.some(({ waiting }) => waiting.length > 0)) {
    const { partition, waiting, log } = pick(random, runs);
    const others = random.below(2) === 0 ? log : waiting.slice(0, 5);
    const record = isFaulty && random.below(3) > 0 ? pick(random, others) : waiting[0];
    if (!record) continue;
    const next = waiting.find(({ producer }) => producer === record.producer) ?? record;
    let wrong: Verdict;
    if (log.includes(record)) wrong = wrongRetry(partition, record, log.indexOf(record));
    else if (record !== next) wrong = wrongEarly(partition, record, next);
    else {
      wrong = wrongNext(partition, record, log.length);
      log.push(...waiting.splice(waiting.indexOf(record), 1));
    }
    wrong ??= wrongFetch(partition, log, random.below(log.length + 2), random.below(13));
    if (wrong) return wrong;
  }
  return runs.map(({ partition, log }) => wrongFetch(partition, log, 0, size + 1)).find(Boolean);
}

/** Groups commit in any order on two partitions, which must still keep all records. */
export function checkCommits(program: Program, { size, random }: Generated): Verdict {
  const log = recordsOf(size, random);
  const runs = [0, 1].map(() => ({ partition: program.createPartition(), commits: new Map<string, number[]>() }));
  for (const { partition } of runs) for (const record of log) partition.append({ ...record });
  for (let step = 0; step < 4 * size; step++) {
    const { partition, commits } = pick(random, runs);
    const [committer, offset] = [pick(random, GROUPS), random.below(size + 1)];
    partition.commit(committer, offset);
    commits.set(committer, [...(commits.get(committer) ?? []), offset]);
    for (const group of GROUPS) {
      const [offsets, found] = [commits.get(group) ?? [], partition.committed(group)];
      const expected = Math.max(0, ...offsets);
      const last = offsets.length > 0 ? `${offsets.at(-1)} last, and at most ${expected}` : 'nothing';
      if (found !== expected)
        return `The group ${shown(group)} has committed ${last} on this partition, so committed must return ${expected}, not ${shown(found)}.`;
    }
  }
  return runs.map(({ partition }) => wrongFetch(partition, log, 0, size)).find(Boolean);
}

/** A partition that is full and consumed must still have its oldest records, and recognize their retries. */
export function checkFullPartition(program: Program, { size, random }: Generated): Verdict {
  // One producer writes nearly all records, so that its sequence numbers get as large as they can.
  const log = numbered(
    recordsOf(size, random).map((record, i) => ({ ...record, producer: i % 1000 === 0 ? 'p2' : 'p1' })),
  );
  const partition = program.createPartition();
  for (const [offset, record] of log.entries()) {
    const wrong = wrongNext(partition, record, offset);
    if (wrong) return wrong;
    partition.commit(GROUPS[0], offset + 1);
  }
  const committed = partition.committed(GROUPS[0]);
  if (committed !== size)
    return `A group has committed every offset up to ${size}, but committed returns ${shown(committed)}.`;
  for (let offset = 0; offset < size; offset += 1 + random.below(20)) {
    const wrong = wrongRetry(partition, log[offset], offset) ?? wrongFetch(partition, log, offset, 3);
    if (wrong) return wrong;
  }
  return wrongFetch(partition, log, 0, size + 1);
}
