/** The longest wait and the CPU time beside the speed, from invented trials. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import type { PlannedLab } from '../../src/lab/measure/measure.ts';
import { comparedColumns } from '../../src/report/charts/table-bars.ts';
import { renderPage, renderReport } from '../../src/report/page/page.ts';
import type { Cell, LabResult, OverviewTable } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { concludedFrom, plannedFor, sentences } from '../lab/invented-experiments.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { subjects } from './invented-runs.ts';
import { type InventedMachine, inventedScreen, MACHINES } from './invented-screens.ts';

/** Each trial's longest wait in ms, the overtakes during it, and whether the trial ended first. */
type Waits = [ms: number[], overtaken: number, isCutShort?: boolean];

const FAIR: Waits = [[0.08, 0.09, 0.1, 0.1, 0.2, 8], 1];
const STARVED: Waits = [[20, 30, 40, 50, 52, 52], 1600];
const SLEEPERS = ['futex', 'adaptive', 'mcs-park', 'mutex()'];

function withWaits(record: LabResult, waits: Record<string, Waits>): LabResult {
  const timed = (cell: Cell): Cell => {
    const [ms, overtaken, isCutShort] = waits[cell.subject] ?? FAIR;
    const figuresOf = (at: number) => ({ longestWaitNs: 1e6 * ms[at], overtaken, waitCutShort: isCutShort ? 1 : 0 });
    return { ...cell, trials: cell.trials.map((trial, at) => ({ ...trial, figures: figuresOf(at) })) };
  };
  return { ...record, cells: record.cells.map((cell) => (cell.scenario.startsWith('waits') ? timed(cell) : cell)) };
}

function locks(waits: Record<string, Waits>, machine: InventedMachine = { shape: {}, sections: ['costs'] }) {
  const timing = (name: string) =>
    SLEEPERS.includes(name) ? { ns: 26_000, busy: () => 0.6 } : { ns: name === 'ticket' ? 20_200 : 20_000 };
  return inventedScreen('locks', machine, timing, (record) => withWaits(record, waits));
}

const valuesOf = ({ rows }: OverviewTable, name: string) => rows.find((row) => row.name === name)?.values;
const starvation = (record: LabResult) =>
  screenFindings(record.overview).find(({ figure }) => figure.quantity === 'longest-wait');

describe('the lock lab', () => {
  const { record, tables } = locks({ futex: [STARVED[0], 1600, true], adaptive: STARVED });

  test('shows the median of the longest waits, the overtakes and the CPUs', () => {
    expect(tables[0].rows).toHaveLength(9);
    expect(valuesOf(tables[0], 'ticket')).toEqual(['20 µs', '100 µs', '1', '2.0']);
    expect(valuesOf(tables[0], 'futex')).toEqual(['26 µs', '≥ 45 ms', '1,600', '1.2']);
    expect(valuesOf(tables[0], 'adaptive')?.[1]).toBe('45 ms');
  });

  test('names the locks that starve a thread, with the cause', () => {
    expect(starvation(record)).toMatchObject({ figure: { estimate: 450 }, cause: expect.any(String) });
    expect(starvation(record)?.sentence).toMatch(
      /^adaptive and futex .* typically overtaken 1,600 times with futex, but only once with ticket/,
    );
  });

  test('leads with every lock that the chart marks, and says how often mutex() is overtaken', () => {
    const run = locks({ futex: STARVED, 'ttas-backoff': [[60, 60, 60, 60, 60, 60], 3000] });
    const marked = run.tables[0].rows.filter(({ figures }) => figures.some((figure) => figure?.problem));
    expect(marked.map(({ name }) => name)).toEqual(['ttas-backoff', 'futex']);
    expect(run.record.headline).toMatch(
      /^ttas-backoff and futex starved .* 3,000 times with ttas-backoff.* mutex\(\), it was typically overtaken once/,
    );
  });

  test('highlights the counts that the sentence states, on the slide and on the page', async () => {
    const { page, table: slide } = await renderReport(record, { fileName: 'run.json', sha256: '' });
    const { table, compared } = slide!;
    const highlighted = table.rows.flatMap((row) =>
      comparedColumns(table, row, compared).map((at) => `${row.name}: ${table.heads[at]}`),
    );
    expect(highlighted).toEqual(['ticket', 'futex', 'mutex()'].map((name) => `${name}: times overtaken`));
    expect([...page.matchAll(/<mark>(.*?)<\/mark>/g)].map(([, text]) => text)).toEqual(['1', '1,600', '1']);
  });

  test('collapses the alternative, so that the page recommends one lock', async () => {
    const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
    const [part] = page.split('id="choice"')[1].split('</section>');
    const open = part.replaceAll(/<details.*?<\/details>/gs, '');
    expect(part).toMatch(/<summary>An alternative[^<]*<\/summary><p>[^<]* only if [^<]*<\/p><div class="code"><pre/);
    expect(open).not.toContain('only if');
    expect(open).not.toContain('<pre');
  });

  test('contrasts the overtakes, because a pause by the OS can make a fair lock wait as long', () => {
    const run = locks({ futex: STARVED, ticket: [[9, 10, 10, 12, 12, 20], 1] });
    expect(starvation(run.record)?.sentence).not.toMatch(/\d [µm]s/);
  });

  test.for<[string, Record<string, Waits>]>([
    ['a stall of the machine', { futex: [STARVED[0], 3] }],
    ['a short wait', { futex: [[1, 1, 2, 2, 3, 50], 1600] }],
  ])('does not call %s starvation', ([, waits]) => {
    expect(starvation(locks(waits).record)).toBeUndefined();
  });

  test('recommends mutex(), and a fair lock of the faster ones', () => {
    const { cell, alternative } = record.overview!.choice!;
    expect([cell, alternative?.cell]).toEqual([
      expect.stringContaining('mutex()'),
      expect.stringMatching(/\/(ticket|mcs)\//),
    ]);
  });

  test('draws a dot for each trial, further right for a longer wait', async () => {
    const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
    const dotsOf = (name: string) => {
      const row = new RegExp(`class="screen drawn".*?<b>${name}</b>(.*?)</tr>`, 's').exec(page)![1];
      return [...row.matchAll(/<circle class="(\w*)" cx="([\d.]+)%/g)].map(([, tone, x]) => ({ tone, x: Number(x) }));
    };
    const [ticket, futex] = [dotsOf('ticket'), dotsOf('futex')];
    expect([ticket, futex].map((dots) => dots.map(({ tone }) => tone))).toEqual([
      Array(6).fill(''),
      Array(6).fill('alarming'),
    ]);
    // From 80 µs to 8 ms is as far as from 200 µs to 20 ms.
    expect((ticket[5].x - ticket[0].x) / (futex[0].x - ticket[4].x)).toBeCloseTo(1, 1);
  });

  test.for([1, 2])('with %i CPUs, it measures two threads, and the report keeps the other tables', (cpus) => {
    const sections = ['one-thread', 'choosing', 'scaling', 'costs'];
    const run = locks({}, { shape: { coresPerL3: cpus }, sections });
    const [, costs, ...others] = run.tables;
    expect(costs.rows.map(({ cells }) => run.record.cells.find(({ id }) => id === cells[0])?.threads)).toEqual(
      Array(9).fill(2),
    );
    expect(others).toEqual([]);
    expect(run.record.overview?.tables.some(({ sections }) => sections?.includes('scaling'))).toBe(true);
    expect(valuesOf(costs, 'ticket')?.at(-1)).toBe(cpus === 1 ? '1.0' : '2.0');
  });

  test('with 16 CPUs, all of them wait, and a thread that misses half of the trial has starved', () => {
    const machine = { shape: { coresPerL3: 16 }, sections: ['waits', 'costs'] };
    const hasFewAcquisitions = (record: LabResult): LabResult => ({
      ...record,
      cells: record.cells.map((cell) => ({ ...cell, trials: cell.trials.map((trial) => ({ ...trial, ops: 2500 })) })),
    });
    const waits: Record<string, Waits> = { futex: [STARVED[0], 1400], 'mutex()': [STARVED[0], 800] };
    const { tables, record } = inventedScreen(
      'locks',
      machine,
      () => 30_000,
      (run) => hasFewAcquisitions(withWaits(run, waits)),
    );
    expect(tables.map(({ title, rows }) => [title, rows.length])).toEqual([
      [expect.stringMatching(/with 16 threads \(/), 9],
    ]);
    expect(record.headline).toMatch(/^futex starved a thread.* 1,400 times.* 800 times/);
  });

  test('a quick run and a simulation time no waits', async () => {
    for (const flags of [['--quick'], ['--machine', 'laptop'], ['--machine', 'laptop', '--param', 'insideNs=500']]) {
      const { plan } = await plannedFor(['locks'], undefined, flags);
      expect(plan.cells.map(({ scenario }) => scenario.spec.name)).not.toContain('waits');
    }
  });
});

function screenText({ lab, request }: PlannedLab, record: LabResult) {
  const lines: string[] = [];
  const output = { columns: 200, colour: false, line: (text = '') => lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(lab, record, { ...request, verbose: false }), {});
  return lines.join('\n');
}

const save = (name: string, text: string) => join(temporaryFolder({ [name]: text }), name);
const OWN_LOCK = `export default { kind: 'lock', create: () => new SharedArrayBuffer(4), open: () => ({ lock() {}, unlock() {} }) };`;

test.for([
  ['futex', () => 'locks --param insideNs=20us --subjects futex,ticket'.split(' ')],
  ['futex', () => 'locks --param insideNs=200,20us'.split(' ')],
  ['futex', () => 'locks --section fairness'.split(' ')],
  ['mine', () => ['locks', save('mine.js', OWN_LOCK)]],
  ['mine', () => ['locks', save('mine.js', OWN_LOCK.replace(' lock()', ' async lock()')), '--param', 'insideNs=1us']],
] as const)(
  'a chosen workload shows the longest wait of %s, on the screen and on the page (%#)',
  async ([lock, words]) => {
    const planned = await plannedFor(words());
    const timed = withWaits(
      concludedFrom(planned, () => 30_000),
      { [lock]: STARVED },
    );
    const record = concluded(planned.lab, timed, subjects);
    expect(screenText(planned, record)).toMatch(new RegExp(`^ +${lock} .* 45 ms`, 'm'));
    expect(screenText(planned, record)).not.toContain('p99');
    expect(await renderPage(record, { fileName: 'run.json', sha256: '' })).toContain('<strong>45 ms</strong>');
  },
);

test('a user’s lock that wins by starving a thread says so right after the headline', async () => {
  const planned = await plannedFor(['locks', save('mine.js', OWN_LOCK), save('other.js', OWN_LOCK)]);
  const measured = concludedFrom(planned, (name) => (name === 'mine' ? 30_000 : 90_000));
  const record = concluded(planned.lab, withWaits(measured, { mine: STARVED }), subjects);
  expect(sentences(record).slice(0, 2)).toEqual([
    expect.stringMatching(/mine is 3\.0x as fast/),
    expect.stringMatching(/^mine starved a thread/),
  ]);
});

test('no code is printed for a lock that is only for teaching', async () => {
  const planned = await plannedFor(['locks', save('mine.js', OWN_LOCK), '--subjects', 'tas', '--param', 'threads=1']);
  const record = concludedFrom(planned, (name) => (name === 'tas' ? 10 : 100));
  expect(screenText(planned, record)).toMatch(/mine takes 10x as long as tas/);
  expect(screenText(planned, record) + JSON.stringify(record.overview)).not.toContain('locks/tas');
});

describe('CPU time', () => {
  test('the barrier lab shows it for uneven phases, in place of the sleeps', () => {
    const timing = (name: string) => ({ ns: 140_000, busy: () => (name === 'parking' ? 0.8 : 1) });
    const { tables, record } = inventedScreen('barriers', MACHINES['two CPUs'], timing);
    expect(['central', 'parking (0 spins)'].map((name) => valuesOf(tables[1], name))).toEqual([['2.0'], ['1.6']]);
    const hasSleeps = (shown: readonly OverviewTable[]) => shown.some(({ title }) => title === 'Sleeps');
    expect([hasSleeps(tables), hasSleeps(record.overview!.tables)]).toEqual([false, true]);
  });

  const rows = 'export const polls = { setup: () => 0, threads: [() => 1] }, sleeps = { ...polls };';
  let planned: PlannedLab;
  beforeEach(async () => {
    planned = await plannedFor([save('rows.js', rows), '--threads', '2']);
  });
  const run = (sleeperShare: number) =>
    concludedFrom(planned, (name) =>
      name === 'sleeps' ? { ns: 3000, busy: () => sleeperShare } : name === 'polls' ? 1000 : 1,
    );
  const cpusIn = ({ overview }: LabResult) => {
    const [{ columns, rows }] = overview!.tables;
    return rows.flatMap(({ values }) => values.filter((_, at) => columns[at].quantity === 'cpus-busy'));
  };

  test('a user’s benchmark shows it if the rows differ by 1.25x', () => {
    expect([0.3, 0.79, 0.81].map((share) => cpusIn(run(share)))).toEqual([['2.0', '0.60'], ['2.0', '1.6'], []]);
    expect(sentences(run(0.3))[0]).toMatch(/3\.0x as fast.* polls keeps 2\.0 CPUs busy, and sleeps keeps 0\.60/);
  });

  test.for<[string, (cell: Cell) => Cell]>([
    ['its own worker', (cell) => ({ ...cell, startsWorkers: true })],
    [
      'the thread pool',
      (cell) => ({ ...cell, trials: cell.trials.map((trial) => ({ ...trial, rivalNs: trial.durationNs })) }),
    ],
  ])('it is left out if %s does the work of a row', ([, change]) => {
    const measured = run(0.05);
    const cells = measured.cells.map((cell) => (cell.subject === 'sleeps' ? change(cell) : cell));
    const record = concluded(planned.lab, { ...measured, cells }, subjects);
    expect([cpusIn(record), sentences(record)[0]]).toEqual([[], expect.not.stringContaining('CPUs')]);
  });

  test('it never exceeds the CPUs, although the counters of oversubscribed threads do', async () => {
    const crowded = await plannedFor('locks --section fairness --subjects ticket'.split(' '));
    const { overview } = concludedFrom(crowded, () => ({ ns: 30_000, busy: () => 0.29 }));
    const cpus = overview!.tables
      .flatMap(({ rows }) => rows[0].figures)
      .findLast((value) => value?.quantity === 'cpus-busy');
    expect(cpus).toMatchObject({ quantity: 'cpus-busy', estimate: 4, high: 4 });
  });
});
