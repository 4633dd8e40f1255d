/** The index of a results folder: all runs in it, newest first, to filter and to compare. */

import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { renderDocument } from '../../io/html/document.ts';
import { type Html, html, jsonScript } from '../../io/html/html.ts';
import { scriptOf } from '../../io/html/page-script.ts';
import { moment } from '../../io/moment.ts';
import { writePage } from '../../io/write-page.ts';
import { reportPath } from '../../report/page/write-report.ts';
import { commonRoot } from '../collect/paths.ts';
import { distinctNames } from '../shared/runs/side-names.ts';
import type { Digest } from './digest.ts';
import { CONTENTS_ID, type Contents, readFolder } from './read-folder.ts';

const SCRIPT = new URL('script.ts', import.meta.url);

/** By the path of a result file, and by lab. */
export type Headlines = Map<string, ReadonlyMap<string, string>>;

/**
 * Write `index.html` into a results folder and return its path. `readFolder` says which files it lists.
 *
 * @param samples - further result files, relative to the folder, with `/`.
 * @param headlines - replace those in the files, where a report has drawn its conclusions again.
 * @throws ForeignFile, WriteFailed.
 */
export function writeIndex(folder: string, samples: readonly string[] = [], headlines?: Headlines): string {
  const target = join(folder, 'index.html');
  const isWritten = lstatSync(target, { throwIfNoEntry: false })?.isFile();
  const contents = readFolder(folder, isWritten ? readFileSync(target, 'utf8') : '', samples);
  for (const { path, run } of contents.files)
    if (run) run.headline = headlines?.get(join(folder, path))?.get(run.lab) ?? run.headline;
  writePage(target, renderIndex(folder, contents));
  return target;
}

function renderIndex(folder: string, contents: Contents): string {
  const runs = contents.files.flatMap(({ path, run, isSuite = false }) =>
    run === null ? [] : [{ path, run, isSuite }],
  );
  const bad = contents.files.filter(({ run }) => run === null);
  const body = html`<header><p class="kicker">crosscore laboratory</p><h1>Reports</h1></header>
<main data-compare="${commandLine('compare', 'FILES')}">
${runs.length === 0 ? html`<p>No run yet: start one with <code>${commandLine('lab')}</code>.</p>` : renderRuns(folder, withDistinctMachines(runs))}
${bad.length > 0 && html`<section><h2>Files that could not be read</h2><ul class="plain">${bad.map(({ path, problem }) => html`<li><code>${path}</code>: ${problem}</li>`)}</ul></section>`}
</main>
${jsonScript(CONTENTS_ID, contents)}`;
  const scripts = runs.length === 0 ? [] : [scriptOf(SCRIPT)];
  return renderDocument({ title: 'crosscore reports', sheets: [new URL('page.css', import.meta.url)], body, scripts });
}

interface Run {
  readonly path: string;
  readonly run: Digest;
  readonly isSuite: boolean;
}

/** Names the machines as a comparison does. Those that need a number get it in the order of their first runs. */
function withDistinctMachines(runs: readonly Run[]): Run[] {
  const machines = [...Map.groupBy(runs.toReversed(), ({ run }) => run.identity).values()];
  const origins = machines.map((own) => ({
    path: commonRoot(own.map(({ path }) => join(sep, path))),
    records: own.map(({ run }) => ({ runId: run.runId, lab: { name: run.lab } })),
  }));
  const usualNames = machines.map(([{ run }]) => run.machine);
  const names = new Map(distinctNames(usualNames, origins).map((name, at) => [machines[at][0].run.identity, name]));
  return runs.map(({ run, ...entry }) => ({
    ...entry,
    run: { ...run, machine: names.get(run.identity) ?? run.machine },
  }));
}

function machineText({ machine, hardware }: Digest): string {
  return [...new Set([machine, ...hardware])].join(' · ');
}

/** The filter and the marks need scripts, and are hidden without. */
function renderRuns(folder: string, runs: readonly Run[]): Html {
  const choice = (id: string, name: string, options: readonly (readonly [value: string, text: string])[]) =>
    html`<label>${name} <select id="${id}"><option value="">all</option>${[...new Map(options)].sort(([, a], [, b]) => a.localeCompare(b)).map(([value, text]) => html`<option value="${value}">${text}</option>`)}</select></label>`;
  const day = (id: string, name: string) => html`<label>${name} <input type="date" id="${id}"></label>`;
  return html`<div class="filter" role="search" aria-label="Filter">
${choice(
  'lab',
  'Lab',
  runs.map(({ run }) => [run.lab, run.lab]),
)}
${choice(
  'machine',
  'Machine',
  runs.map(({ run }) => [run.identity, machineText(run)]),
)}
${day('from', 'From')}
${day('to', 'To')}
<p id="status" role="status"></p>
</div>
<ul class="runs">${runs.map((one) => renderRun(folder, one))}</ul>`;
}

function renderRun(folder: string, { path, run, isSuite }: Run): Html {
  const { lab, startedAt, roundTrip, headline, notes } = run;
  const page = reportPath(path, isSuite ? lab : undefined);
  const summary =
    isSuite &&
    existsSync(join(folder, reportPath(path))) &&
    html` · <a href="${link(reportPath(path))}">suite summary</a>`;
  const started = moment(startedAt);
  return html`<li>
<input type="checkbox" name="${isSuite ? `${path} ${lab}` : path}" aria-label="Compare ${lab}, ${started}">
<p>${existsSync(join(folder, page)) ? html`<a href="${link(page)}">${lab}</a>` : lab}<br><span class="small">${started}</span></p>
<div><p>${headline}</p>
<p class="meta">${[machineText(run), roundTrip ?? [], ...notes].flat().join(' · ')}${summary} · <a href="${link(path)}">data</a></p></div>
</li>`;
}

function link(path: string): string {
  return path.split('/').map(encodeURIComponent).join('/');
}
