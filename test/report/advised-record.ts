/** A small run of format 1.x with advice, as it is read: four algorithms and a control, with 2 and with 8 threads. */
import type { Cell, Figure, LabResult } from '../../src/results/format/schema.ts';
import { upgradeConclusions } from '../../src/results/format/upgrade-conclusions.ts';
import { recordOf, threadCell } from './thread-cells.ts';

export const HEADLINE = 'Use fast: it is 4.0x as fast as usual';
export const CODE = 'const lock = fast();';
export const HOST_WARNING = 'The load average was 9.';

/** M operations per second with 2 and with 8 threads. */
const RATES = { usual: [10, 1], middle: [20, 3], twin: [39, 2], fast: [40, 2], bound: [900, 900] };

/**
 * @param gain - changes the speedup of the first advice.
 * @param changed - replaces stored keys.
 */
export function advisedRecord(gain: Partial<Figure> = {}, changed: object = {}): LabResult {
  const cells = Object.entries(RATES).flatMap(([subject, rates]) =>
    [2, 8].map((threads, at) =>
      threadCell({ scenario: 's', subject, backend: 'wasm', threads, value: 1e6 * rates[at], noise: 0 }),
    ),
  );
  const idOf = (subject: string, threads: number) =>
    (cells.find((cell) => cell.subject === subject && cell.threads === threads) as Cell).id;
  const advice = (names: readonly string[], threads: number, estimate: number, also: Partial<Figure> = {}) => ({
    use: names.map((name) => idOf(name, threads)),
    gain: {
      cells: [idOf(names[0], threads), idOf('usual', threads)],
      ...{ quantity: 'speed', unit: 'x', estimate, low: estimate - 0.1, high: estimate + 0.1 },
      required: { above: 1.05 },
      ...also,
    },
  });
  const record = recordOf(cells, { x: 'threads', views: ['scaling'] });
  const stored = {
    ...record,
    overview: { ...record.overview, findings: [] },
    lab: { ...record.lab, title: 'Locks' },
    headline: HEADLINE,
    highlight: { section: record.sections[0].id, cells: [idOf('fast', 2), idOf('usual', 2)] },
    advice: [
      { ...advice(['fast', 'twin'], 2, 4, gain), code: CODE },
      { ...advice(['middle'], 8, 3), when: 'with 8 threads' },
    ],
    answers: [],
    claims: [],
    subjects: Object.keys(RATES).map((name) => ({
      ...record.subjects[0],
      name,
      title: `How ${name} works`,
      facts: name === 'bound' ? { control: 'yes' } : {},
    })),
    warnings: [{ code: 'machine/load', severity: 'warn', message: HOST_WARNING, evidence: {}, cure: null }],
    ...changed,
  };
  return upgradeConclusions(stored as LabResult);
}

export function simulated(record: LabResult): LabResult {
  return { ...record, cells: record.cells.map((cell) => ({ ...cell, simulated: true })) };
}
