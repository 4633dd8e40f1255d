/** What the index keeps of a run: the texts of its row, and what two runs are compared by. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { withBackend } from '../../results/text/row-label.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { compareCells } from '../../results/values/compare-cells.ts';
import { summarize } from '../../results/values/summary.ts';
import { casesOf } from '../cases.ts';
import { differingFacts } from '../machine-facts.ts';
import { machineIdentity } from '../machines.ts';

/** What a ratio is of. Equal keys: the same case over the same reference. */
const ratioName = z.object({ key: z.string(), section: z.string(), reference: z.string(), name: z.string() });

export const digest = z.object({
  lab: z.string(),
  startedAt: z.string(),
  machine: z.string(),
  /** Equal for runs of one machine. */
  identity: z.string(),
  headline: z.string(),
  /** Why to distrust the run. */
  notes: z.array(z.string()),
  noiseFloor: z.number(),
  facts: z.record(z.string(), z.string()),
  /**
   * Speedups over a section's baseline, or over its first cell: `14.3 13.1 15.9;0.95`, each with the ends of its 95 %
   * interval, if it has one. One text, as an index of thousands of runs is parsed after each run.
   */
  ratios: z.string(),
  /** Nanoseconds per operation, separated by spaces. */
  times: z.string(),
  /** Names what the run has measured. */
  measured: z.string(),
});

/** Runs with the same cells share it. */
export const measured = z.object({
  /** The key of the case of each time. */
  cases: z.array(z.string()),
  /** What the ratios are of. */
  ratios: z.array(ratioName),
});

export type Digest = z.infer<typeof digest>;
export type Measured = z.infer<typeof measured>;

export function digestOf(record: LabResult): { digest: Digest; measured: Measured } {
  const { lab, machine, startedAt, headline, complete } = record;
  const failed = record.cells.filter(({ checks }) => !checks.invariantsHeld).length;
  const rows = timedRows(record);
  const ratios = ratiosOf(rows, record);
  const times = timesOf(rows);
  const measured = { cases: times.map(({ key }) => key), ratios: ratios.map(({ name }) => name) };
  const kept: Digest = {
    lab: lab.name,
    startedAt,
    machine: [machine.label ?? machine.id, machine.cpu.model].filter((text) => text !== null).join(' · '),
    identity: hashOf(machineIdentity(machine, '')),
    headline,
    notes: [
      ...(complete ? [] : ['interrupted']),
      ...(failed > 0 ? [`${failed} broken ${failed === 1 ? 'cell' : 'cells'}`] : []),
    ],
    noiseFloor: noiseFloor(record).ratio,
    facts: factsOf(record),
    ratios: ratios.map(({ text }) => text).join(';'),
    times: times.map(({ ns }) => Number(ns.toPrecision(3))).join(' '),
    measured: hashOf(JSON.stringify(measured)),
  };
  return { digest: kept, measured };
}

/** Compared with no run at all, a run differs in every fact that it has. */
function factsOf(record: LabResult): Digest['facts'] {
  const own = { from: '', runs: [{ path: '', sha256: '', record }] };
  const facts = differingFacts([own, { from: '', runs: [] }], false);
  return Object.fromEntries(facts.flatMap(({ name, values: [value] }) => (value === null ? [] : [[name, value]])));
}

/** The rows that may be ranked, each with the key of its case. Cells that count what happened, instead of how fast, have none. */
function timedRows(record: LabResult) {
  const cases = casesOf(record);
  const cells = record.cells.filter((cell) => isRankable(cell, record));
  return summarize({ ...record, cells }).flatMap(({ section, rows }) =>
    rows.flatMap((row) => {
      const { key } = cases.find((one) => one.cell === row.cell && one.section === section) ?? {};
      return row.cell.outcomes || row.perOpNs === null ? [] : { ...row, perOpNs: row.perOpNs, section, key };
    }),
  );
}

type TimedRow = ReturnType<typeof timedRows>[number];

/** A cell of several sections counts once. Times with different thread counts have different keys: no mean may mix them. */
function timesOf(rows: readonly TimedRow[]): { key: string; ns: number }[] {
  const firsts = [...Map.groupBy(rows, ({ cell }) => cell).values()];
  return firsts.map(([{ key, cell, perOpNs }]) => ({ key: hashOf(`${key} ${threadsOf(cell)}`), ns: perOpNs }));
}

function ratiosOf(rows: readonly TimedRow[], record: LabResult) {
  return [...Map.groupBy(rows, ({ section }) => section)].flatMap(([section, own]) => {
    // A baseline may stand only in another section.
    const reference = [...own, ...rows].find(({ cell }) => cell.id === section.baseline) ?? own[0];
    const nameOf = (row: TimedRow) => withBackend(sweptLabel(row, row.section), row.cell);
    return own.flatMap((row) => {
      const ratio = row.cell === reference.cell ? null : compareCells(row.cell, reference.cell, record).ratio;
      if (ratio === null) return [];
      const key = hashOf(`${row.key} ${reference.key}`);
      const name = { key, section: section.title, reference: nameOf(reference), name: nameOf(row) };
      const ends = [ratio.low, ratio.high].filter((end) => end !== null);
      const figures = [ratio.estimate, ...(ends.every(Number.isFinite) ? ends : [])];
      return [{ name, text: figures.map((figure) => Number(figure.toPrecision(3))).join(' ') }];
    });
  });
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('base64').slice(0, 12);
}
