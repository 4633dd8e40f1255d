/** Labs that are made from a user's files, with invented times. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { PROJECT } from '../../src/io/paths.mjs';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { experiment, plannedFor, sentences } from './invented-experiments.ts';

function save(files: Record<string, string>) {
  const folder = temporaryFolder(files);
  return Object.keys(files).map((name) => join(folder, name));
}

const adapter = (kind: string, methods: string, more = '') =>
  `export default { kind: '${kind}', create: () => new SharedArrayBuffer(4), open: () => ({ ${methods} }), ${more} };`;
const LOCK = adapter('lock', 'lock() {}, unlock() {}');

async function firstSection(words: string[]) {
  const { plan } = await plannedFor(words);
  return plan.sections[0].cells.map(
    ({ subject, scenario, backend }) => `${subject.spec.name} ${scenario.spec.name} ${backend}`,
  );
}

describe('adapters', () => {
  test('two are compared with each other, with the fastest strategy, and with the object', async () => {
    const times: Record<string, number> = { 'old-lock': 400, 'new-lock': 200, tas: 300, futex: 600, 'mutex()': 100 };
    const record = await experiment(
      ['locks', ...save({ 'old/lock.js': LOCK, 'new/lock.js': LOCK })],
      (name) => times[name],
    );
    expect(sentences(record)).toEqual([
      'With 4 threads, new-lock is 2.0x as fast as old-lock.',
      'With 4 threads, new-lock is 1.5x as fast as tas.',
      'With 4 threads, new-lock takes 2.0x as long as mutex(), which uses WebAssembly inside.',
    ]);
  });

  test('--subjects replaces the strategies, and a file hides the algorithm of its name', async () => {
    const rows = await firstSection(['locks', ...save({ 'tas.js': LOCK }), '--subjects', 'mcs']);
    expect(rows).toEqual(['tas contended js', 'mutex() contended js', 'mcs contended js']);
  });

  test('a queue that blocks stands beside one that is polled', async () => {
    const files = save({
      'a.js': adapter('queue', 'push() {}, pop() {}'),
      'b.js': adapter('queue', 'tryPush() {}, tryPop() {}'),
    });
    expect((await firstSection(['ringbuf', ...files])).slice(0, 3)).toEqual([
      'a blocking js',
      'b throughput js',
      'ring() blocking js',
    ]);
  });

  const RWLOCK = 'readLock() {}, readUnlock() {}, writeLock() {}, writeUnlock() {}';
  const QUEUE = 'tryPush() {}, tryPop() {}';

  test.for([
    ['locks', LOCK, ['mutex()'], true],
    ['locks', adapter('semaphore', 'acquire() {}, release() {}'), ['semaphore()'], true],
    ['rwlocks', adapter('rwlock', RWLOCK), ['rwlock()'], true],
    ['rwlocks', adapter('rwlock', `async ${RWLOCK}`), ['rwlock().readGuardAsync()+writeGuardAsync()'], true],
    ['barriers', adapter('barrier', 'wait() {}'), ['barrier()'], false],
    ['counters', adapter('counter', 'add() {}, read() {}'), ['counter()'], false],
    ['ringbuf', adapter('queue', QUEUE), ['ring()'], false],
    ['ringbuf', adapter('queue', QUEUE, "producers: 'many'"), ['ring(mpsc-vyukov)', 'ring()'], false],
    ['ringbuf', adapter('queue', QUEUE, "consumers: 'many'"), ['ring(mpmc-vyukov)', 'ring()'], false],
    [
      'ringbuf',
      adapter('queue', 'async push() {}, async pop() {}', "producers: 'many'"),
      ['ring(mpmc-vyukov).pushAsync()+popAsync()'],
      false,
    ],
  ] as const)('in %s, adapter %# meets the object that could replace it', async ([lab, text, objects, timesWaits]) => {
    const { plan } = await plannedFor([lab, ...save({ 'mine.js': text })]);
    const measured = plan.cells.map(({ subject }) => subject.spec).filter(({ family }) => family === 'object');
    expect([...new Set(measured.map(({ name }) => name))]).toEqual(objects);
    expect(plan.cells.some(({ scenario }) => scenario.spec.name.startsWith('waits'))).toBe(timesWaits);
  });

  test('a queue for several producers is not judged by a faster ring for one', async () => {
    const times: Record<string, number> = { mine: 100, 'ring(mpsc-vyukov)': 200 };
    const files = save({ 'mine.js': adapter('queue', QUEUE, "producers: 'many'") });
    const { headline } = await experiment(['ringbuf', ...files], (name) => times[name] ?? 10);
    expect(headline).toContain('2.0x as fast as ring(mpsc-vyukov)');
  });

  test('one in CommonJS keeps the fields that Node.js does not detect', async () => {
    const text = `const create = () => new SharedArrayBuffer(4), open = () => ({ lock() {}, unlock() {} });
      module.exports = { create, open, kind: 'lock' };`;
    expect(await firstSection(['locks', ...save({ 'mine.cjs': text })])).toContain('mine contended js');
  });

  test('a lock without shared memory must say so', async () => {
    const lock = (more: string) =>
      save({ 'web.js': adapter('lock', 'async lock() {}, unlock() {}', `create: () => 'name', ${more}`) });
    await expect(plannedFor(['locks', ...lock('')])).rejects.toThrow('sharedMemory: false');
    expect(await firstSection(['locks', ...lock('sharedMemory: false')])).toContain('web contended-async js');
  });
});

test('a descriptor without its optional fields keeps its sections', async () => {
  const original = readFileSync(join(PROJECT, 'src/ringbuf/spsc-cached.ts'), 'utf8');
  const copy = (name: string) => original.replace("name: 'spsc-cached'", `name: '${name}'`);
  const files = save({
    'full.ts': copy('full'),
    'brief.ts': copy('brief').replace(/^ {2}(family|progress): .*/gm, ''),
  });
  await expect(plannedFor(['locks', '--also', files.join(), '--subjects', 'full'])).rejects.toThrow(/full.*'ring'/);
  const { plan } = await plannedFor(['ringbuf', '--also', files.join(), '--subjects', 'full,brief']);
  const sectionsOf = (name: string) =>
    plan.sections
      .filter(({ cells }) => cells.some(({ subject }) => subject.spec.name === name))
      .map(({ spec }) => spec.id);
  expect(sectionsOf('full').length).toBeGreaterThan(1);
  expect(sectionsOf('brief')).toEqual(sectionsOf('full'));
});

describe('scenarios', () => {
  const READERS = `const setup = () => 0, write = () => 1, read = () => 2;
    export const a = { setup, threads: [write, read] }, b = { setup, threads: [write, read] };`;

  test('each function has its own rate, and the last one leads', async () => {
    const record = await experiment([...save({ 'readers.js': READERS }), '--threads', '3'], (name) => {
      if (name === 'a') return { ns: 100, shares: [0.2, 0.4, 0.4] };
      return name === 'b' ? { ns: 100, shares: [0.6, 0.2, 0.2] } : 1;
    });
    expect(sentences(record).slice(0, 2)).toEqual([
      'With 3 threads, a is 2.0x as fast as b (Calls of read).',
      'With 3 threads, b is 3.0x as fast as a (Calls of write).',
    ]);
    expect(record.overview?.tables[0].rows.map(({ values }) => values[0]).sort()).toEqual(['4.0 M/s', '8.0 M/s']);
    expect(record.warnings).toEqual([]);
  });

  test.for([
    ['rows.cjs', 'module.exports = { a: row(), b: row(), options: { threads: 4 } };'],
    ['rows.mjs', 'export const a = row(); export default { a, b: row() };'],
  ])('no export of %s is left out', async ([name, text]) => {
    const file = save({ [name]: `const row = () => ({ setup: () => 0, threads: [() => 1] }); ${text}` });
    expect(await firstSection([...file, '--threads', '1'])).toEqual(['a repeat js', 'b repeat js']);
  });

  test('an anonymous function takes the name of its counterpart', async () => {
    const file = save({ 'mixed.js': READERS.replace('[write, read]', '[() => 1, () => 2]') });
    const { overview } = await experiment(file, () => 100);
    expect(overview?.tables[0].title).toMatch(/^Calls of read(,|$)/);
  });

  test('a time that is divided among threads is not called the time of a call', async () => {
    const words = [...save({ 'readers.js': READERS }), '--subjects', 'a', '--threads', '3'];
    const { headline } = await experiment(words, (name) => (name === 'a' ? { ns: 100, shares: [0.5, 0.25, 0.25] } : 1));
    expect(headline).toBe('a completes one call every 200 ns, over all threads (Calls of each function)');
  });

  test('a single row is compared with itself on one thread, unless it costs nothing', async () => {
    const file = save({ 'idle.js': 'export default { setup: () => 0, threads: [() => 1] };' });
    const { headline } = await experiment(file, (name, { threads }) => (name === 'idle' ? 100 / threads : 1));
    const { warnings, overview } = await experiment(file, (_, { threads }) => 100 / threads);
    expect(screenFindings(overview).filter(({ figure }) => figure.unit === 'x')).toEqual([]);
    expect(headline).toBe('idle is 4.0x as fast with 4 threads as with 1 thread');
    expect(warnings).toMatchObject([{ code: 'scenario/empty-function', evidence: { subject: 'idle' } }]);
  });

  test.for([
    [READERS, ['--subjects', 'c'], /'c'/],
    [READERS, ['--threads', '1'], /a thread for each of its 2 functions/],
    [READERS, ['--machine', 'laptop'], /Leave --machine out/],
    [READERS, ['--param', 'bytes=1'], /have no parameters/],
    [`${READERS} a.params = { bytes: [1] };`, ['--param', 'size=1'], /'size'/],
    [`${READERS} a.params = { x: [1, 2], y: [1, 2] };`, ['--threads', '2,3'], /At most two/],
    [READERS.replace('() => 0', '() => new MessageChannel()'), ['--threads', '3'], /only two threads/],
    [LOCK, [], /is a lock: run /],
    ['export const work = () => 1;', [], /neither a scenario nor an adapter/],
    ['export default { async main() {} };', [], /only scenarios with main/],
  ] as const)('wrong input %# is rejected before the run', async ([text, flags, message]) => {
    await expect(plannedFor([...save({ 'mine.js': text }), ...flags])).rejects.toThrow(message);
  });
});
