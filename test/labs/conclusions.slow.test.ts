/** What the labs conclude, held against their own tables. agreeing-views.slow.test.ts has all labs, machines and stored runs. */
import { describe, expect, test } from 'vitest';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { createRandom } from '../../src/stats/random.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { expectAgreement, expectPageAgreement } from './agreeing-views.ts';
import { inventedScreen, MACHINES, randomRun } from './invented-screens.ts';
import { storedRuns } from './stored-runs.ts';

const SEED = Number(process.env.SEED ?? 1);
const LAPTOP = { shape: { coresPerL3: 8, threadsPerCore: 2 } };
/** Those of the lock's choice. */
const sections = ['choosing', 'threads'];

const xeon = new Map(storedRuns('reports/gallery/xeon-kvm-2c'));

test.for(['ringbuf', 'locks', 'counters', 'barriers'])(`the views of %s agree, with the seed ${SEED}`, async (lab) => {
  expectAgreement(await reconcluded(xeon.get(`${lab}.json.gz (${lab})`)!));
  expectAgreement(randomRun(lab, MACHINES['a hybrid laptop'], SEED));
});

test('where mutex() is last of eight, screen and page say what it costs, and lead to the rate limiter', async () => {
  const record = await reconcluded(recordedRun('xeon/locks'));
  expect(record.overview?.choice).toMatchObject({
    sentence: expect.stringMatching(/use mutex\(\).*it takes 1\.3x as long as tas\..*rate-limiter\.js/),
    code: '',
    alternative: {
      // tas is for teaching only.
      sentence: expect.stringMatching(
        /ttas is 1\.2x as fast .* only if each thread is pinned to its own CPU, .* may starve/,
      ),
      code: expect.stringContaining('locks/ttas'),
    },
  });
  await expectPageAgreement(record);
});

test('a row that stands in for the object is named with its workload, if other tables have it too', async () => {
  const choice = { effort: 'quick', backends: ['wasm'], isSimulated: true } as const;
  const { overview } = inventedScreen('locks', { shape: { coresPerL3: 8 }, choice }, () => 1000).record;
  expect(overview?.choice?.sentence).toContain(
    'so futex stands in for it. With 8 threads (200 ns in the lock, 1 µs outside), ',
  );
});

test('a raw ring that beats ring() is offered with what it lacks', () => {
  const machine = { ...LAPTOP, sections: ['one-at-a-time'] };
  const { text } = inventedScreen('ringbuf', machine, (name) => (name === 'spsc-cached' ? 50 : 100));
  expect(text).toContain(
    'spsc-cached is 2.0x as fast as ring(), but use spsc-cached only if you need no blocking or async calls',
  );
});

test('the screen advises the object and leads to an example, even if a spin lock is far faster', () => {
  const { text, record } = inventedScreen('locks', { ...LAPTOP, sections, choice: { effort: 'quick' } }, (name) =>
    name === 'mcs' ? 100 : 550,
  );
  expect(text).toContain('by 16 threads (200 ns in the lock, 1 µs outside), mcs is 5.5x as fast as mutex()');
  expect(text).toMatch(/In your own program, use mutex\(\).* adapt docs\/examples\/rate-limiter\.js and run .*\.$/);
  expect(text).not.toContain('import ');
  expect(record.overview.choice?.alternative?.sentence).toMatch(/use mcs only if each thread is pinned to its own CPU/);
});

test('a lock that is clearly faster is named, although the fastest one is too noisy to tell', () => {
  const noise = (block: number) => [0.1, 1, 10][block % 3];
  const { record } = inventedScreen('locks', { shape: {}, sections }, (name) =>
    name === 'tas' ? { ns: 300, noise } : name === 'ticket' ? 500 : 1000,
  );
  expect(record.overview?.choice?.sentence).toContain('it takes 2.0x as long as ticket.');
  expect(record.overview?.tables[0].rows[0].values.at(-1)).toMatch(/^~/);
  expect(record.overview?.tables[0].notes).toEqual([
    expect.stringContaining('all threads together'),
    '~ marks a noisy value, whose 95 % CI within this run spans over 2x.',
    expect.stringContaining('mutex()'),
  ]);
});

test('a curve that ends before the machine’s CPUs says so, and only many CPUs get the table of producers', () => {
  const only = { sections: ['one-at-a-time', 'producers'], addsThorough: true };
  const [small, large] = [MACHINES['two CPUs'], MACHINES['two sockets']].map(
    (machine) => inventedScreen('ringbuf', { ...machine, ...only }, () => 100).text,
  );
  expect(small).not.toMatch(/Into one consumer|short of/);
  expect(large).toMatch(/Into one consumer.* The measured thread counts end at 16, short of the 96 CPUs\./);
});

describe.for(['locks', 'barriers', 'counters', 'rwlocks', 'structures', 'delegation', 'speedup', 'ringbuf'])(
  '%s',
  (lab) => {
    test(`with the seed ${SEED}, no factor lacks its interval if every comparison is inconclusive`, () => {
      const random = createRandom(SEED);
      const { record } = inventedScreen(lab, { shape: { coresPerL3: 4 } }, () => {
        // Estimates differ by up to 1.4x. Two cases have the same noise only by chance, and then differ by less than the noise floor.
        const noise = random.shuffled([0.1, 0.3, 0.8, 1.25, 3, 10]);
        const offset = noise.indexOf(10) * 0.08;
        return { ns: 10_000 * (1 + offset), noise: (block) => noise[block] };
      });
      const { findings, choice } = record.overview;
      const sentences = [
        record.headline,
        ...findings.flatMap((finding) => [findingText(finding), finding.cause, finding.note]),
        choice?.sentence,
        choice?.alternative?.sentence,
      ];
      expect(
        sentences.join('\n').match(/.*(?<!x to )(?<![\d.])[\d.]+x as (?:fast|long|slow)(?!, which is within).*/g) ?? [],
      ).toEqual([]);
    });

    test('an interrupted run without confidence intervals gives no advice', () => {
      const { record, text } = inventedScreen(
        lab,
        { shape: {}, choice: { effort: 'quick' } },
        (subject) => 100 * subject.length,
        (whole) => ({
          ...whole,
          complete: false,
          cells: whole.cells.map((cell) => ({ ...cell, trials: cell.trials.slice(0, 2) })),
        }),
      );
      expect(record.headline).toBe('No conclusion yet: it needs a run that is not interrupted');
      expect(record.overview.choice).toBeUndefined();
      expect(text).not.toMatch(/\b(?:[Uu]se|[Kk]eep) |import /);
    });
  },
);

test('a count that is split between sockets is named', () => {
  const { text } = inventedScreen(
    'locks',
    { ...MACHINES['a quota of 4 CPUs on two sockets'], sections },
    (_, { threads }, span) => (span('package') > 1 ? 700 : 1200 / threads),
  );
  expect(text).toContain('With 4 threads, half of them ran on each of two sockets.');
});

test('a p99 that cannot be had says why', () => {
  const { tables, text } = inventedScreen(
    'tail',
    { shape: {}, sections: ['omission'] },
    () => 700,
    (record) => ({
      ...record,
      cells: record.cells.map(({ latency: _, ...cell }) => cell),
    }),
  );
  expect(tables[0].rows[0].values[0]).toBe('?');
  expect(text).toContain('? marks an unknown value: a p99 needs 100 timed operations');
});
