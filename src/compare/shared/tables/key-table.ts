/** The table of times: the main kinds of algorithm, the basic costs, and a case of each further lab. */

import type { Backend } from '../../../contract.ts';
import { counted, listed } from '../../../io/counted.ts';
import { singular } from '../../../io/quantity.ts';
import { BACKEND_NAMES } from '../../../results/text/series-style.ts';
import { BASIC_COSTS } from '../../../results/values/basic-costs.ts';
import type { ShownValue } from '../../../results/values/shown-table.ts';
import type { Occurrence } from '../cases/cases.ts';
import { differInThreads, threadsText } from '../cases/leads.ts';
import { rankedTime } from '../cases/samples.ts';
import type { Side } from '../runs/read-sides.ts';
import type { KeyRow, LabComparison } from '../schema.ts';
import { shownTime } from './case-table.ts';
import {
  differenceLegend,
  mainBackend,
  markedName,
  type SpeedRow,
  type SpeedTable,
  speedTable,
  withOtherBackend,
  withThreadCounts,
} from './speed-table.ts';

/** The kinds of algorithm that open the table, in this order. Their names are ordinary nouns. */
export const MAIN_KINDS: readonly string[] = ['ring', 'lock', 'counter', 'barrier'];

export function keyTable(comparison: LabComparison, sides: readonly Side[]): SpeedTable {
  const keyRows = shownRows(comparison);
  const backend = mainBackend(keyRows.map((row) => row.backend));
  const all = keyRows.map((row): SpeedRow => {
    const counts = row.threads.map((own) => own?.max);
    const label = withThreadCounts(withOtherBackend(rowName(row, comparison), row.backend, backend), counts);
    const runs = sides.map((side, at) => runsWith(row.time?.cells[at] ?? [], side));
    return {
      name: markedName(label, row),
      label,
      differs: row.differs,
      detail: row.kind === 'basic' && row.cost !== undefined ? BASIC_COSTS[row.cost].method : undefined,
      // A mean of several cases is not the time of anything.
      bySide: runs.map((own) => (row.time ? timeValue(own) : { text: '' })),
      runs,
      lead: row,
    };
  });
  const main = comparison.labs.length > 1 ? mainRows(all, backend) : [];
  const rows = [...main, ...all.filter(({ lead }) => !main.some((row) => row.lead === lead))];
  const exception = main.some(({ lead }) => lead?.backend !== backend) ? ' unless noted' : '';
  const title = `Time per operation${backend ? `, in ${BACKEND_NAMES[backend]}${exception}` : ''}`;
  const table = speedTable(title, rows, comparison, { notes: differenceLegend(keyRows.map(({ differs }) => differs)) });
  if (main.length === 0) return { ...table, seriesBars: 'by row' };
  // The terminal has no room for the rows' details, so a note names their algorithms.
  const onScreen = { title: table.title, marks: table.onScreen?.notes ?? [], notes: [algorithmsNote(main, backend)] };
  return { ...table, onScreen, seriesBars: 'by row' };
}

/** Returns the rows that alone stand for a main kind, under the name of that kind. */
function mainRows(rows: readonly SpeedRow[], backend: Backend | undefined): SpeedRow[] {
  return MAIN_KINDS.flatMap((kind) => {
    const [row, ...others] = rows.filter(
      ({ lead, runs }) => lead?.kind === 'lab' && runs.flat().at(0)?.cell.kind === kind,
    );
    if (row?.lead === undefined || others.length > 0) return [];
    const { lead } = row;
    const detail = `${algorithmText(lead, backend)}, ${threadsText(lead)}, per ${singular(lead.time?.ops)}`;
    return { ...row, name: markedName(kind, row), mainKind: kind, detail };
  });
}

function algorithmText({ subject, backend }: KeyRow, usual: Backend | undefined): string {
  return backend === undefined || backend === usual ? `${subject}` : `${subject} in ${BACKEND_NAMES[backend]}`;
}

/** `The ring is spsc-cached and the lock is mutex() in JavaScript, each with 2 threads.` */
function algorithmsNote(rows: readonly SpeedRow[], backend: Backend | undefined): string {
  const leads = rows.flatMap(({ lead }) => lead ?? []);
  const [threads, ...otherThreads] = new Set(leads.map(threadsText));
  const clauses = leads.map((lead, at) => {
    const own = otherThreads.length > 0 ? ` with ${threadsText(lead)}` : '';
    return `${at === 0 ? 'The' : 'the'} ${rows[at].mainKind} is ${algorithmText(lead, backend)}${own}`;
  });
  return `${listed(clauses)}${otherThreads.length > 0 ? '' : `, ${rows.length > 1 ? 'each ' : ''}with ${threads}`}.`;
}

function timeValue(runs: readonly Occurrence[]): ShownValue | null {
  const time = rankedTime(runs);
  return time && shownTime(time, runs);
}

function runsWith(ids: readonly string[], { runs }: Side): Occurrence[] {
  return runs.flatMap(({ record }) =>
    record.cells.filter(({ id }) => ids.includes(id)).map((cell) => ({ cell, record })),
  );
}

/** On machines of one size, the row of all CPUs may be a lab's own case. It then stands once. */
export function shownRows({ keyRows, labs }: LabComparison): readonly KeyRow[] {
  const allCpus = keyRows.find(({ kind }) => kind === 'all-cpus');
  if (allCpus === undefined || differInThreads(allCpus)) return keyRows;
  if (labs.length === 1) return keyRows.filter((row) => row !== allCpus);
  return keyRows.filter(
    ({ kind, lab, subject }) => kind !== 'lab' || lab !== allCpus.lab || subject !== allCpus.subject,
  );
}

export function fillsMachines({ kind, threads }: KeyRow, { sides }: LabComparison): boolean {
  return kind === 'all-cpus' && threads.every((own, side) => own === null || own.max === sides[side].machine.cpus);
}

/** `atomic operation`, `locks: mutex(), 8 threads, per acquisition` */
function rowName(row: KeyRow, comparison: LabComparison): string {
  const { kind, cost, lab, section, subject } = row;
  if (kind === 'basic' && cost !== undefined) return BASIC_COSTS[cost].name;
  const shared = differInThreads(row) ? '' : `, ${threadsText(row)}`;
  const threads = fillsMachines(row, comparison) ? ', all CPUs' : shared;
  if (subject === undefined) return `${lab}: ${counted(row.cases, 'benchmark')}${threads}`;
  const label = row.label ?? subject + threads;
  return `${comparison.labs.length > 1 ? lab : section}: ${label}, per ${singular(row.time?.ops)}`;
}
