/** Exercise 7.2: the grader accepts other designs and rejects subtle bugs, and the tables agree with the literature. */
import { expect, test } from 'vitest';
import { openHighlyAvailable } from '../../labs/distributed/txn/exercises/7.2-snapshot-isolation/highly-available.ts';
import { LEVELS } from '../../labs/distributed/txn/exercises/7.2-snapshot-isolation/levels.ts';
import solution, { type Database } from '../../labs/distributed/txn/exercises/7.2-snapshot-isolation/solution.ts';
import { createRandom, type Operation, runStage, worstAnomaly } from '../../src/exercise.ts';
import { type Variant, verdictOf } from './variants.ts';

// These import 'crosscore/exercise', which resolves only once the course's modules are loaded.
const { default: exercise } = await import('../../labs/distributed/txn/exercises/7.2-snapshot-isolation/exercise.ts');
const { abortPercent, expectedAbortPercent } = await import(
  '../../labs/distributed/txn/exercises/7.2-snapshot-isolation/contention.ts'
);

const changed = (...replace: [string, string][]): Variant => ({ replace });
const design = (code: string, ...replace: [string, string][]): Variant => ({ holes: { database: code }, replace });

/** A copy per transaction, and each commit tells the open transactions what it wrote. */
const COPIES = `
  const data = Object.create(null);
  const open = new Set();
  return { begin: () => new (class {
    #view = Object.assign(Object.create(null), data); #mine = new Set(); taken = new Set();
    constructor() { open.add(this); }
    read(key) { return this.#view[key]; }
    scan(from, to) {
      return Object.entries(this.#view).filter(([key]) => key >= from && key < to).sort(([a], [b]) => (a < b ? -1 : 1));
    }
    write(key, value) { this.#view[key] = value; this.#mine.add(key); }
    delete(key) { delete this.#view[key]; this.#mine.add(key); }
    abort() { open.delete(this); }
    commit() {
      this.abort();
      for (const key of this.#mine) if (this.taken.has(key)) return false;
      for (const key of this.#mine) {
        if (key in this.#view) data[key] = this.#view[key]; else delete data[key];
        for (const other of open) other.taken.add(key);
      }
      return true;
    }
  })() };`;

/** An immutable root, and a log of the keys of each commit. */
const COMMIT_LOG = `
  let root = new Map();
  const log = [];
  return { begin() {
    const start = log.length;
    let view = root;
    const mine = new Set();
    const put = (key, value) => { view = new Map(view).set(key, value); mine.add(key); };
    return {
      read: (key) => view.get(key),
      scan: (from, to) => [...view.keys()].sort().map((key) => [key, view.get(key)])
        .filter(([key, value]) => value !== undefined && key >= from && key < to),
      write: put,
      delete: (key) => put(key, undefined),
      abort() {},
      commit() {
        if (log.slice(start).some((keys) => keys.some((key) => mine.has(key)))) return false;
        root = new Map(root);
        for (const key of mine) root.set(key, view.get(key));
        log.push([...mine]);
        return true;
      },
    };
  } };`;

/** Rows with the ids of their creator, a list of transactions in progress, and a periodic vacuum. */
const TRANSACTION_IDS = `
  let rows = [];
  let nextId = 1;
  const running = new Map();
  const aborted = new Set();
  return { begin() {
    const id = nextId++;
    const concurrent = new Set(running.keys());
    const sees = (by) => by === id || (by < id && !concurrent.has(by) && !aborted.has(by));
    running.set(id, sees);
    if (id % 100 === 0) {
      const covered = new Set();
      rows = rows.toReversed().filter(({ key, by }) => {
        if (covered.has(key) || aborted.has(by)) return false;
        if ([...running.values()].every((other) => other(by))) covered.add(key);
        return true;
      }).reverse();
    }
    const read = (key) => rows.findLast((row) => row.key === key && sees(row.by))?.value;
    const mine = new Set();
    const write = (key, value) => { rows.push({ key, value, by: id }); mine.add(key); };
    const abort = () => { running.delete(id); aborted.add(id); };
    return {
      read, write, abort,
      delete: (key) => write(key, undefined),
      scan: (from, to) => [...new Set(rows.map(({ key }) => key))].filter((key) => key >= from && key < to).sort()
        .map((key) => [key, read(key)]).filter(([, value]) => value !== undefined),
      commit() {
        if (!rows.some(({ key, by }) => mine.has(key) && !sees(by) && !running.has(by) && !aborted.has(by)))
          return running.delete(id);
        abort();
        return false;
      },
    };
  } };`;

test.each([
  ['copies', COPIES],
  ['a commit log', COMMIT_LOG],
  ['transaction ids', TRANSACTION_IDS],
])('accepts a design with %s', async (_, code) => {
  expect(await verdictOf('7.2', design(code))).toBe('pass');
});

const CONFLICT = 'if ([...writes.keys()].some(hasConflict)) return false;';
const DELETE = '(key) => void writes.set(key, undefined)';
const PRUNE = 'chain.slice(Math.max(oldestNeeded, 0))';

test.each<[string, Variant, RegExp]>([
  ['no database', design('return {};'), /^one at a time: .*function begin/],
  ['no scan', changed(['scan(from, to) {', 'range(from, to) {']), /^one at a time: .*no function scan/],
  ['no result of commit', changed(['return true;', 'return;']), /^one at a time: .*instead of true or false/],
  ['rows as objects', changed(['push([key, value])', 'push({ key, value })']), /^one at a time: .*pairs/],
  [
    'shared data',
    changed(['new Map<string, Version[]>()', 'shared'], ['export default', 'const shared = new Map();\n$&']),
    /^one at a time: .*shows in another/,
  ],
  ['an inclusive range', changed(['key < to).sort', 'key <= to).sort']), /^one at a time: .*outside the range/],
  ['locale order', changed(['.sort()', '.sort((a, b) => a.localeCompare(b))']), /^one at a time: .*in the order/],
  ['null as a tombstone', changed(['value !== undefined', 'value != null']), /^one at a time: .*null/],
  ['copied values', changed(['set(key, value)', 'set(key, structuredClone(value))']), /^one at a time: .*not a copy/],
  [
    'own deletes fall through',
    changed(['writes.has(key) ? writes.get(key)', 'writes.get(key) !== undefined ? writes.get(key)']),
    /^one at a time: .*its own last write/,
  ],
  ['a plain object', design(COPIES, ['const data = Object.create(null)', 'const data = {}']), /^one at a time: /],
  [
    'a snapshot at the first read',
    changed(['{ startedAt: clock }', '{ get startedAt() { return (this.at ??= clock); } }']),
    /^snapshots: .*not in the snapshot/,
  ],
  ['visible uncommitted rows', design(TRANSACTION_IDS, ['!concurrent.has(by) && ', '']), /^snapshots: .*dirty read/],
  [
    'two transactions share one registration',
    changed([
      'active.delete(snapshot);\n',
      'for (const one of active) if (one.startedAt === snapshot.startedAt) active.delete(one);\n',
    ]),
    /^snapshots: /,
  ],
  [
    'validated reads',
    changed(
      ['        read,\n', 'read: (key) => (seen.add(key), read(key)),\n'],
      ['active.add(snapshot);', '$& const seen = new Set();'],
      [CONFLICT, '$& if (writes.size > 0 && [...seen].some(hasConflict)) return false;'],
    ),
    /^write skew: .*aborted without a conflict/,
  ],
  ['last committer wins', changed([CONFLICT, '']), /^conflicts: .*must abort/],
  [
    'every key must conflict',
    changed(['[...writes.keys()].some', 'writes.size > 0 && [...writes.keys()].every']),
    /^conflicts: /,
  ],
  [
    'compared values',
    changed(['!isVisible(latest)', '!Object.is(latest.value, chains.get(key).findLast(isVisible)?.value)']),
    /^conflicts: .*must abort/,
  ],
  [
    'a delete of a missing key is ignored',
    changed([DELETE, '(key) => read(key) !== undefined && writes.set(key, undefined)']),
    /^conflicts: .*must abort/,
  ],
  [
    'a delete cancels an own insert',
    changed([
      DELETE,
      '(key) => writes.has(key) && chains.get(key)?.findLast(isVisible)?.value === undefined ? writes.delete(key) : writes.set(key, undefined)',
    ]),
    /^conflicts: .*must abort/,
  ],
  [
    'a partial commit',
    changed([CONFLICT, ''], ['of writes) install', 'of writes) if (hasConflict(key)) return false; else install']),
    /^conflicts: /,
  ],
  [
    'uncommitted writes conflict',
    design(TRANSACTION_IDS, ['!running.has(by) && ', '']),
    /^conflicts: .*without a conflict/,
  ],
  ['the last 400 versions', changed([PRUNE, 'chain.slice(-400)']), /^long transactions: .*more calls/],
  [
    'the last 1,000 commits',
    design(COMMIT_LOG, ['log.slice(start)', 'log.slice(start).slice(-1000)']),
    /^long transactions: .*must abort/,
  ],
  [
    'the first 1,000 commits',
    design(COMMIT_LOG, ['log.slice(start)', 'log.slice(start, start + 1000)']),
    /^long transactions: .*must abort/,
  ],
  ['at most 64 rows', changed(['return rows;', 'return rows.slice(0, 64);']), /^long transactions: .*gets no row for/],
  [
    'a string as a tombstone',
    changed(['value !== undefined', "$& && value !== '__deleted__'"]),
    /^one at a time: .*__deleted__/,
  ],
  ['all versions', changed([PRUNE, 'chain']), /^garbage collection: /],
  ['collection only when idle', changed([PRUNE, 'active.size > 0 ? chain : $&']), /^garbage collection: /],
  [
    'a conflict keeps its snapshot',
    changed(['active.delete(snapshot);\n', ''], ['clock++;', '$& active.delete(snapshot);']),
    /^garbage collection: /,
  ],
])('rejects %s', async (_, variant, verdict) => {
  expect(await verdictOf('7.2', variant)).toMatch(verdict);
});

/** By column: its cells from top to bottom. */
async function columnsOf(index: number) {
  const { head, rows } = exercise.tables?.[index] ?? expect.unreachable();
  const cells = await rows({ path: '', program: solution });
  return Object.fromEntries(head.map((name, at) => [name, cells.map((row) => row[at]).join(', ')]));
}

test('the anomalies are those of Berenson and others (1995, table 4) and of Bailis and others (2014)', async () => {
  expect(await columnsOf(0)).toEqual({
    // P0, P1, P4, P2, A5A, A5B and P3. The cursor lost update, P4C, is the first form of P4.
    anomaly: 'dirty write, dirty read, lost update, fuzzy read, read skew, write skew, phantom',
    none: 'yes, yes, yes, yes, yes, yes, yes',
    RU: 'no, yes, yes, yes, yes, yes, yes',
    RC: 'no, no, yes, yes, yes, yes, yes',
    CS: 'no, no, sometimes, sometimes, yes, sometimes, yes',
    RR: 'no, no, no, no, no, no, yes',
    yours: 'no, no, no, no, no, yes, sometimes',
    SER: 'no, no, no, no, no, no, no',
    // Read committed, atomic view and cut isolation are highly available. Preventing lost update and write skew is not.
    HAT: 'no, no, yes, no, no, yes, sometimes',
  });
});

test('the attack is a lost update on one row and a phantom on a ledger', async () => {
  expect(await columnsOf(1)).toEqual({
    level: expect.stringMatching(/none.*RU.*RC.*CS.*RR.*SER.*HAT.*yours/),
    'one at a time': '100, 100, 100, 100, 100, 100, 200, 100',
    'attack, one row': '1000, 1000, 1000, 100, 100, 100, 1000, 100',
    'attack, ledger': '1000, 1000, 1000, 1000, 1000, 100, 1000, 1000',
  });
});

test('the abort rate follows its law, and longer locks abort more', () => {
  for (const concurrent of exercise.chart?.x.values ?? expect.unreachable())
    expect(Math.abs(abortPercent(solution, concurrent) - expectedAbortPercent(concurrent))).toBeLessThan(1.5);
  const [hat, rc, cs, ser] = [LEVELS.HAT, LEVELS.RC, LEVELS.CS, LEVELS.SER].map((level) => abortPercent(level, 32));
  expect([hat === 0, hat < rc, rc < cs, cs < ser]).toEqual([true, true, true, true]);
});

test.each(Object.values(LEVELS))('$name is right without concurrency, but is not snapshot isolation', async (level) => {
  expect(await runStage(exercise.rungs[0], level)).toMatchObject({ verdict: 'pass' });
  expect(await runStage(exercise.rungs[3], level)).toMatchObject({ verdict: 'fail' });
});

test('both replicas commit during a partition, and agree after it', () => {
  const database = openHighlyAvailable();
  const readAtBoth = () => [database.begin().read('x'), database.begin().read('x')];
  database.setPartitioned(true);
  for (const value of ['a', 'b']) {
    const transaction = database.begin();
    transaction.write('x', value);
    expect(transaction.commit()).toBe(true);
  }
  expect(readAtBoth()).toEqual(['a', 'b']);
  database.setPartitioned(false);
  expect(readAtBoth()).toEqual(['b', 'b']);
});

/** What the cycle checker of exercise 7.1 finds when four transactions each read one list and append to one. */
function anomalyOf(database: Database, seed: number) {
  const random = createRandom(seed);
  const history = [1, 2, 3, 4].map((value) => ({ name: `T${value}`, operations: [] as Operation[], isAborted: false }));
  const runs = history.map(function* (record, value) {
    const transaction = database.begin();
    let [key, values]: [string, number[]] = ['', []];
    for (key of random.shuffled(['x', 'y', 'z']).slice(1)) {
      yield;
      values = (transaction.read(key) ?? []) as number[];
      record.operations.push({ kind: 'read', key, values });
    }
    yield;
    transaction.write(key, [...values, value]);
    record.operations.push({ kind: 'append', key, value });
    yield;
    record.isAborted = !transaction.commit();
  });
  for (const run of random.shuffled(runs.flatMap((run) => Array(5).fill(run)))) run.next();
  return worstAnomaly(history)?.name ?? 'none';
}

test('in random histories, the cycle checker finds only write skew under snapshot isolation, and nothing with long locks', () => {
  const found = (level: { open(): Database }) =>
    new Set(Array.from({ length: 300 }, (_, seed) => anomalyOf(level.open(), seed)));
  expect(found(solution)).toEqual(new Set(['none', 'write skew']));
  expect(found(LEVELS.SER)).toEqual(new Set(['none']));
  expect(found(LEVELS.RC)).toContain('lost update');
});
