/** The first screen of a comparison of suites. */
import { beforeAll, describe, expect, test } from 'vitest';
import { mainSlide } from '../../src/compare/files/main-slide.ts';
import { suiteVerdict } from '../../src/compare/machines/suite-verdict.ts';
import { referenceSuite } from '../../src/compare/shared/runs/reference-runs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { onMachines } from './lab-screens.ts';

const LABS = ['latency', 'ringbuf', 'locks', 'counters', 'barriers', 'speedup'];
const SUITE = referenceSuite('zen1-kvm-2c')
  .map(({ record }) => record)
  .filter(({ lab }) => LABS.includes(lab.name));

/** The same suite, in which these labs take so many times as long. */
function slowed(factors: Readonly<Record<string, number>>): LabResult[] {
  return SUITE.map((run) => {
    const factor = factors[run.lab.name] ?? 1;
    const cells = run.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, durationNs: factor * trial.durationNs })),
    }));
    return { ...run, cells };
  });
}

describe('four machines', () => {
  let shown: Awaited<ReturnType<typeof onMachines>>;
  beforeAll(async () => {
    const slowest = { ringbuf: 8, locks: 8, counters: 8, barriers: 8, latency: 50 };
    shown = await onMachines(
      slowed(slowest),
      SUITE,
      slowed({ ...slowest, ringbuf: 1, latency: 40 }),
      slowed({ ...slowest, latency: 30 }),
    );
  });

  test('have a sentence each about the four main rows, with the number of ties', () => {
    expect(shown.lead.split(/(?<=\.) /)).toEqual([
      'm1 is 8.0x as fast as m0 with the ring, the lock, the counter and the barrier, and none of the 4 benchmarks ties.',
      'm2 is 8.0x as fast as m0 with the ring, and 3 of the 4 benchmarks tie.',
      expect.stringMatching(/^Neither m0 nor m3 .* all 4 benchmarks tie\.$/),
    ]);
  });

  test('have one column each, with value and factor, and the main rows come first', () => {
    const lines = shown.screen(80);
    const head = lines.findIndex((line) => /^ +m0 +m1 +m2 +m3$/.test(line));
    expect(lines.slice(head + 1, head + 5)).toEqual(
      ['ring', 'lock', 'counter', 'barrier'].map((kind) =>
        expect.stringMatching(new RegExp(`^  ${kind} +\\S+ [nµ]s( +\\S+ [nµ]s +[\\d.]+x\\??){3}$`)),
      ),
    );
    expect(head + 5).toBeLessThan(24);
  });

  test('are named in the page’s title, and their factors have intervals there', () => {
    expect(shown.page()).toMatch(/<title>[^<]*m0 vs\. m1 vs\. m2 vs\. m3/);
    expect(shown.page()).toMatch(/class="factor[^>]*>8\.0x.*?\d–\D*\d/);
  });

  test('have every value of “All cases” in its CSV', () => {
    const page = shown.page();
    const tables = page
      .slice(page.indexOf('id="cases"'), page.indexOf('id="machines"'))
      .match(/<figure class="screen[^>]*>/g)!;
    expect(tables.length).toBeGreaterThan(4);
    expect(tables.filter((tag) => !['m0', 'm1', 'm2', 'm3'].every((name) => tag.includes(`,${name},`)))).toEqual([]);
  });

  test('are counted in at most three sentences if there are more', () => {
    const { main, comparison } = shown;
    const twice = <Item>(items: readonly Item[]): Item[] => [...items, ...items.slice(1)];
    const rows = main!.rows.map(({ lead, runs, ...row }) => ({
      ...row,
      runs: twice(runs),
      lead: lead && { ...lead, speed: twice(lead.speed), uncertainty: twice(lead.uncertainty), time: undefined },
    }));
    const { sentences } = suiteVerdict({ ...main!, rows }, { ...comparison, sides: twice(comparison.sides) })!;
    expect(sentences).toEqual([
      expect.stringMatching(/^Of 24 comparisons .*, 14 tie, and m0 is faster in none and slower in 10\.$/),
      expect.stringMatching(/^Its largest deficit is 8\.0x/),
    ]);
  });
});

test.for([
  [['ringbuf', 'counters'], { locks: 8 }, 'with the lock, and 1 of the 2 comparable benchmarks ties'],
  [['ringbuf', 'counters'], { locks: 8, barriers: 8 }, 'and none of the 2 comparable benchmarks ties'],
  [['ringbuf', 'counters'], {}, 'so both comparable benchmarks tie'],
  [['ringbuf', 'counters', 'barriers'], { locks: 8 }, 'and the only comparable benchmark does not tie'],
] as const)('rows with different code are not counted: %j, slowed by %j', async ([changed, factors, expected]) => {
  const withCode = (runs: LabResult[], hash: string): LabResult[] =>
    runs.map((run) => {
      if (!changed.some((name) => name === run.lab.name)) return run;
      return { ...run, cells: run.cells.map((cell) => ({ ...cell, subjectCodeHash: hash, usedCode: undefined })) };
    });
  const { lead } = await onMachines(withCode(SUITE, 'old'), withCode(slowed(factors), 'new'));
  expect(lead).toContain(expected);
});

test('a noisy value keeps its mark on the screen and on the slide', async () => {
  const noisy = SUITE.map((run) => ({
    ...run,
    cells: run.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({
        ...trial,
        durationNs: trial.durationNs * (run.lab.name === 'locks' ? 6 ** (trial.block % 3) : 1),
      })),
    })),
  }));
  const { main, answer, screen } = await onMachines(noisy, SUITE);
  expect(screen().find((line) => line.startsWith('  lock '))).toContain('~');
  const slide = mainSlide(main!, answer)!;
  expect(slide.table.rows.find(({ name }) => name.startsWith('locks'))?.values[0]).toMatch(/^~/);
  expect(slide.notes.join()).toContain('~ marks');
});
