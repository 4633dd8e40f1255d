/** The results of a task or a sweep as a Markdown table. */
import { readFileSync } from 'node:fs';
import { markdownTable } from '../../../src/io/markdown-table.ts';
import { twoDigits } from '../../../src/io/quantity.ts';
import { pairedRatioText, typicalOf } from '../interleave.ts';
import type { Sweep } from './sweeps.ts';
import type { Task } from './tasks.ts';
import { fileOf } from './trial.ts';

/** @param perSecond - by program, then by round. */
export function taskTable(task: Task, perSecond: ReadonlyMap<string, readonly number[]>): string {
  const rows = task.forms.flatMap(({ title, programs }) =>
    Object.entries(programs).map(([name, label], at, [[ours]]) => [
      at === 0 ? title : '',
      label,
      String(readFileSync(fileOf(task, name), 'utf8').match(/^.*\S.*$/gm)!.length),
      millionsText(perSecond.get(name)!),
      name === ours ? '' : pairedRatioText(perSecond.get(ours)!, perSecond.get(name)!),
    ]),
  );
  return `### ${task.title}\n\n${markdownTable(['form', 'program', 'lines', 'M/s', 'speedup of crosscore'], rows)}`;
}

/** @param perSecond - by task, then as for `taskTable`. */
export function sweepTable(
  { title, tasks }: Sweep,
  perSecond: readonly ReadonlyMap<string, readonly number[]>[],
): string {
  const { programs } = tasks[0].forms[0];
  const [ours, ...others] = Object.keys(programs);
  const rows = perSecond.map((rates, at) => [
    tasks[at].title,
    millionsText(rates.get(ours)!),
    ...others.map((name) => pairedRatioText(rates.get(ours)!, rates.get(name)!)),
  ]);
  const head = ['payload', `${programs[ours]}, M/s`, ...others.map((name) => `speedup over ${programs[name]}`)];
  return `### ${title}\n\n${markdownTable(head, rows)}`;
}

function millionsText(perSecond: readonly number[]): string {
  return twoDigits(typicalOf(perSecond) / 1e6);
}
