/** Sweeps of invented trials, whose winners, ranges and ratios are known. */
import { describe, expect, test } from 'vitest';
import type { Params } from '../../src/contract.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { subjectName } from '../../src/results/text/subject-name.ts';
import { experiment, sentences } from './invented-experiments.ts';

function run(command: string, nsOf: (name: string, params: Params) => number): Promise<LabResult> {
  return experiment(command.split(' '), (name, { params }) => nsOf(name, params));
}

/** Reduces each clause of a sentence to its rows and numbers, in their order. */
function facts({ cells, headline }: LabResult, sentence: string = headline): string[] {
  const isFact = (word: string) => /^\d/.test(word) || cells.some(({ subject }) => subjectName(subject) === word);
  return sentence
    .split(/;|\. /)
    .map((clause) => (clause.match(/\d[\d.]*\w|[\w-]+(\([\w-]*\))?/g) ?? []).filter(isFact).join(' '));
}

/** Each lock has a time in µs for each critical section of 1, 2, 3 … ns. */
function locks(times: Record<string, number[]>): Promise<LabResult> {
  const [{ length }] = Object.values(times);
  const command = `locks --subjects ${Object.keys(times)} --param insideNs=1-${length}`;
  return run(command, (name, { insideNs }) => 1000 * times[name][insideNs - 1]);
}

describe.for(['', ' --param messageBytes=4,64,1K,4K,16K,64K', ' --subjects ring(),post-message'])(
  '--section vs-post-message%s',
  (flags) => {
    const withLarge = (largeNs: number) =>
      run(`ringbuf --section vs-post-message${flags}`, (name, { messageBytes }) => {
        if (name !== 'ring()') return 10_000;
        return messageBytes > 4096 ? largeNs : 1000;
      });

    test('tells a tie from a win of the baseline', async () => {
      expect(facts(await withLarge(50_000))).toEqual(['4 4 ring() 10x postMessage', '16 64 postMessage 5.0x ring()']);
      expect(facts(await withLarge(9900))).toEqual(['4 4 ring() 10x postMessage', '16 64 ring() postMessage']);
    });
  },
);

describe('the first sentence says who wins where', () => {
  test('without named rows', async () => {
    const record = await run('ringbuf --param messageBytes=4,64,512', (name, { messageBytes }) =>
      Math.max(messageBytes, name === 'ring()' ? 32 : 128),
    );
    expect(facts(record)).toEqual(['4 64 ring() 2.0x 4.0x ring(mpmc-mutex)', expect.stringMatching(/^512 \D+$/)]);
  });

  test('in two clauses, however often the winner changes', async () => {
    const record = await locks({ tas: [1, 6, 2, 12, 30], mcs: [6, 6, 6, 6, 6] });
    expect(facts(record)).toEqual(['1 3 tas 3.0x 6.0x mcs', '4 5 mcs 2.0x 5.0x tas']);
    const { figure } = screenFindings(record.overview)[0];
    expect(figure.estimate).toBeCloseTo(6);
    expect(figure.cells).toEqual([expect.stringContaining('/tas/'), expect.stringContaining('/mcs/')]);
  });

  test('and leaves the rarest of three winners to the next', async () => {
    const record = await locks({ tas: [1, 9, 9, 9, 9], mcs: [2, 1, 1, 4, 4], clh: [9, 3, 3, 1, 1] });
    expect(facts(record)).toEqual(['2 3 mcs 3.0x clh', '4 5 clh 4.0x mcs']);
    expect(facts(record, sentences(record)[1])).toEqual(['1 tas 2.0x mcs']);
  });

  test('with both of two tied winners', async () => {
    const record = await locks({ tas: [1, 1.01], mcs: [1.01, 1], clh: [3, 3] });
    expect(facts(record)).toEqual(['1 2 tas mcs 3.0x clh']);
  });

  test('or no ratio, within the noise floor', async () => {
    expect(facts(await locks({ tas: [1, 1], mcs: [1.03, 1.03] }))).toEqual(['1 2 tas mcs']);
  });

  test.for(['', ' --param insideNs=0,1us,10us --param readPercent=50,90,99'])('in a map%s', async (flags) => {
    const record = await run(`rwlocks --section vs-mutex${flags}`, (name, { insideNs, readPercent }) => {
      if (name === 'mutex()') return 40_000;
      if (insideNs === 0) return 120_000;
      return insideNs >= 1000 && readPercent >= 90 ? 20_000 : 40_000;
    });
    expect(facts(record)).toEqual(['0 50 99 mutex() 3.0x rwlock()', '1 10 90 99 rwlock() 2.0x mutex()']);
  });
});

describe('a section that is not about the fastest row', () => {
  test('names every lock that starves a thread', async () => {
    const least: Record<string, number> = { tas: 0.15, ttas: 0.2, futex: 0.8, 'mcs-park': 1 };
    const record = await experiment(['locks', '--section', 'fairness'], (name, { threads }) => {
      const share = least[name] ?? 0.9;
      return { ns: 2000, shares: [share, 2 - share, ...Array(threads - 2).fill(1)].map((part) => part / threads) };
    });
    expect(facts(record)[0]).toMatch(/ 15 tas ttas 100 mcs-park$/);
  });

  test('says that a queue slows down between two equal ends', async () => {
    const record = await run('ringbuf --section scaling', (_, { producers, consumers }) =>
      producers === 1 && consumers === 4 ? 303 : 100 + producers * consumers * 0.1,
    );
    expect(facts(record)).toEqual(['1 1 ring(mpmc-vyukov) 3.0x 1 4']);
  });
});

describe('the effect of a parameter', () => {
  test.for(['--section capacity', '--capacity 16,128,1024,8192'])(
    'names the smallest best value: %s',
    async (flags) => {
      const record = await run(
        `ringbuf ${flags}`,
        (_, { capacitySlots }) => ({ 16: 400, 128: 200, 1024: 101 })[capacitySlots] ?? 100,
      );
      expect(facts(record)[0]).toBe('ring() 4.0x 1024 16');
    },
  );

  test('leads in a section that asks for it', async () => {
    const record = await run('locks --param locks=1,64', (name, { locks }) => {
      if (locks === 64) return 1000;
      return name === 'mutex()' ? 2000 : 5000;
    });
    expect(facts(record)).toEqual(['mutex() 2.0x 64 1']);
  });

  test('follows the winners, and a row without the tunable has one value', async () => {
    const record = await run('barriers --subjects parking,barrier() --param spins=0,200,2000', (name, { spins }) => {
      if (name !== 'parking') return 400 + spins;
      return spins < 200 ? 5200 : 200;
    });
    expect(facts(record)).toEqual(['0 barrier() 13x parking', '200 2000 parking 2.0x barrier()']);
    expect(facts(record, sentences(record)[1])[0]).toBe('parking 26x 200 0');
  });

  test('has no ratio if there is none', async () => {
    expect(facts(await locks({ tas: [1, 1.02] }))).toEqual(['tas 1 2']);
  });

  test('is given for each of two parameters', async () => {
    // Here more work is faster, because the opposite would not be stated.
    const command = 'locks --subjects tas --param insideNs=0,1us --param outsideNs=0,3us';
    const record = await run(command, (_, { insideNs, outsideNs }) => (insideNs ? 1 : 2) * (outsideNs ? 5000 : 20_000));
    const [inside, outside] = sentences(record).flatMap((sentence) => facts(record, sentence));
    expect([inside, outside]).toEqual(['tas 2.0x 1 0 3', 'tas 4.0x 3 0 1']);
  });
});

test('a sweep of an oversubscribed section names it and its threads', async () => {
  const record = await run(
    'barriers --section oversubscribed --param spins=0,200',
    (_, { spins = 50 }) => 1000 * (1 + spins),
  );
  const [{ title, caption }] = record.overview!.tables;
  expect(title).toMatch(/^Oversubscribed/);
  for (const text of [caption, record.headline]) expect(text).toContain(`${record.cells[0].threads} threads on 4 CPUs`);
});
