/** The section of docs/results.md about simulated machines: how algorithms scale. */

import type { GalleryRecord } from '../../src/cli/lab/gallery.ts';
import { counted } from '../../src/io/counted.ts';
import { markdownTable } from '../../src/io/markdown-table.ts';
import { duration, singular } from '../../src/io/quantity.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { isControl } from '../../src/results/caveats/ranking-rule.ts';
import { storedTextNotice } from '../../src/results/caveats/stored-text.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import type { SectionSummary, SummaryRow } from '../../src/results/values/summary.ts';

const MEANING = `On *simulated* machines, a [cache-coherence model](reference/simulated.md) times the same algorithms on many more CPUs. Compare simulated values only
with each other. Core-to-core latencies are inputs of the model, not results. A control serves only for comparison.`;

/** @param titles - of the labs, by name. */
export function renderSimulated(simulated: readonly GalleryRecord[], titles: ReadonlyMap<string, string>): string {
  const runs = simulated.map((one) => renderRun(one, titles.get(one.record.lab.name) ?? one.record.lab.name));
  const machines = new Set(simulated.map(({ record }) => machineSentence(record.machine)));
  return ['## Simulated machines', [MEANING, ...machines].join(' '), ...runs].join('\n\n');
}

function machineSentence({ topology: { packages, cores, cpus } }: LabResult['machine']): string {
  return `These runs simulate a machine with ${packages} sockets, ${cores} cores and ${cpus} CPUs.`;
}

function renderRun({ path, record }: GalleryRecord, title: string): string {
  const sweep = shownSummaries(record).find(({ section }) => section.x === 'threads');
  return [
    `### ${title}, simulated`,
    `[\`${record.command}\`](../${path})`,
    sweep ? renderSweep(sweep, record) : renderFinding(record),
  ].join('\n\n');
}

/** A finding with a cause answers the lab's question. The others compare the named algorithms in tables that the page lacks. */
function renderFinding(record: LabResult): string {
  const sentence = record.overview?.findings.find(({ cause }) => cause)?.sentence ?? `${record.headline}.`;
  const notice = storedTextNotice([record]);
  return notice ? `${sentence} ${notice}.` : sentence;
}

/** Time per operation by number of threads. */
function renderSweep({ rows }: SectionSummary, record: LabResult): string {
  const counts = [...new Set(rows.map(({ cell }) => cell.threads))].sort((a, b) => a - b);
  const subjects = Map.groupBy(rows, ({ cell }) => cell.subject);
  const head = [
    `simulated, per ${singular(rows[0].cell.metric.ops)}`,
    ...counts.map((count) => counted(count, 'thread')),
  ];
  const body = [...subjects].map(([subject, own]) => {
    const at = (count: number) => own.find(({ cell }) => cell.threads === count);
    const name = isControl(own[0].cell, record) ? `${subject} (control)` : subject;
    return [name, ...counts.map((count) => timeOf(at(count)))];
  });
  return markdownTable(head, body);
}

function timeOf(row: SummaryRow | undefined): string {
  return row?.perOpNs ? duration(row.perOpNs) : '–';
}
