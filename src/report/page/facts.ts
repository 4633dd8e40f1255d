/** The end of the page, folded: machine, algorithms, method, and how to repeat the run. */
import { counted } from '../../io/counted.ts';
import { type Content, type Html, html, safeLink } from '../../io/html/html.ts';
import { moment } from '../../io/moment.ts';
import { duration, percent, scaleFor, significant } from '../../io/quantity.ts';
import { MAX_TIE_RATIO } from '../../results/contest.ts';
import { FEWEST_BLOCKS } from '../../results/doubts.ts';
import type { Cell, LabResult, Subject } from '../../results/format/schema.ts';
import { isSimulated } from '../../results/model-error.ts';
import { noiseFloor } from '../../results/noise-floor.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import { folded, scrolling } from './section.ts';
import { renderTopologyDrawing } from './topology-drawing.ts';

export interface PageSource {
  /** Name of the result file, without folders. */
  readonly fileName: string;
  /** SHA-256 of its bytes, in hexadecimal. */
  readonly sha256: string;
}

export function renderDetails(record: LabResult, source: PageSource): Html {
  const { command, subjects } = record;
  return html`<pre><code>${command}</code></pre>
<div class="folds">
${folded('Machine', renderMachine(record))}
${subjects.length > 0 && folded('Algorithms: properties, limitations and sources', renderSubjects(subjects))}
${folded('Method', isSimulated(record) ? renderSimulation(record) : renderMethod(record))}
${folded('Result file', renderOrigin(record, source))}
</div>`;
}

function renderOrigin(
  { lab, runId, seriesId, startedAt, durationMs }: LabResult,
  { fileName, sha256 }: PageSource,
): Html {
  const dirty = lab.dirty ? ', with uncommitted changes' : '';
  return facts([
    ['Raw data', html`<code class="hash">${fileName}</code>`],
    ['SHA-256', html`<code class="hash">${sha256}</code>`],
    ['Run', html`<code>${runId}</code>${runId === seriesId ? '' : html`, series <code>${seriesId}</code>`}`],
    ['Started', `${moment(startedAt)}, took ${Math.round(durationMs / 1000)} s`],
    ['Version', `${lab.version}${lab.commit === null ? '' : `, commit ${lab.commit}${dirty}`}`],
    ['Configuration', html`<code class="hash">${lab.configHash}</code>`],
  ]);
}

export function renderMachine(record: LabResult): Html {
  const { machine } = record;
  const { topology, os, runtime, memory } = machine;
  const virtual = os.virt === null || os.virt === 'none' || os.virt === '' ? '' : `, virtual (${os.virt})`;
  const model: [string, Content][] = [
    ['Processor', machine.cpu.model ?? 'unknown'],
    ['Topology', topologyText(topology)],
  ];
  if (isSimulated(record)) return html`${facts(model)}${renderTopologyDrawing(record)}`;
  return html`${facts([
    ['Machine', [machine.label, machine.id].filter((part) => part !== null).join(', ') || 'unknown'],
    ...model,
    ['Memory', memory.totalMB === null ? 'unknown' : `${significant(memory.totalMB / 1024)} GiB`],
    ['System', `${os.distro ?? os.platform}, kernel ${os.release ?? 'unknown'}${virtual}`],
    ['Runtime', `Node ${runtime.node}, V8 ${runtime.v8}`],
    ['Profile', html`<code class="hash">${machine.profile}</code>`],
  ])}
${renderTopologyDrawing(record)}`;
}

export function topologyText(topology: LabResult['machine']['topology']): string {
  const count = (n: number | null, one: string) => (n === null ? null : counted(n, one));
  const parts = [
    count(topology.packages, 'package'),
    count(topology.cores, 'core'),
    count(topology.cpus, 'CPU'),
    topology.numa.length > 0 ? count(topology.numa.length, 'NUMA node') : null,
    l3Text(topology),
  ];
  return parts.filter((part) => part !== null).join(', ');
}

/** Which CPUs share a cache, unless there are many caches and the drawing tells. */
function l3Text({ l3Groups, places }: LabResult['machine']['topology']): string | null {
  if (l3Groups.length === 0) return null;
  if (places !== undefined && l3Groups.length > 4) return `${l3Groups.length} L3 caches`;
  return `L3 shared by CPUs ${l3Groups.join('; ')}`;
}

function renderSubjects(subjects: readonly Subject[]): Html {
  const names = [...new Set(subjects.flatMap((subject) => Object.keys(subject.facts)))];
  const head = ['name', 'title', 'family', 'progress', ...names];
  const rows = subjects.map(
    (subject) => html`<tr>
<th scope="row">${subject.name}</th><td>${subject.title}</td><td>${subject.family}</td><td class="word">${subject.progress}</td>
${names.map((name) => html`<td${typeof factOf(subject, name) === 'number' ? html` class="number"` : ''}>${factText(factOf(subject, name))}</td>`)}
</tr>${originLine(subject, head.length)}`,
  );
  const heads = head.map((name) => {
    const numeric = subjects.some((subject) => typeof factOf(subject, name) === 'number');
    return html`<th scope="col"${numeric ? html` class="number"` : ''}>${name}</th>`;
  });
  const table = scrolling('Algorithms', html`<table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`);
  return html`${table}<p class="small">The types in src/contracts define the columns. For a control, they hold only within its limitations.</p>`;
}

/** Limits and sources of a subject, below its row. */
function originLine({ restrictions, sources }: Subject, width: number): Content {
  if (restrictions.length === 0 && sources.length === 0) return null;
  const source = ({ who, year, what, url }: Subject['sources'][number]) => {
    const link = safeLink(url);
    return html`<span>${who} ${year}, ${link === null ? what : html`<a href="${link}" rel="noreferrer">${what}</a>`}</span>`;
  };
  const limits = restrictions.length > 0 && html`<span>Limitations: ${restrictions.join('; ')}.</span>`;
  return html`<tr class="below"><td colspan="${width}"><div>${limits}${sources.map(source)}</div></td></tr>`;
}

/** Its own: a file may name a fact `constructor`, and other subjects have none of that name. */
function factOf({ facts }: Subject, name: string): string | number | undefined {
  return Object.hasOwn(facts, name) ? facts[name] : undefined;
}

export function factText(fact: string | number | undefined): string {
  if (fact === undefined) return '–';
  return typeof fact === 'number' ? figure(fact) : fact;
}

/** Counts stand as they are; measured values get three digits. */
function figure(value: number): string {
  return Number.isInteger(value) ? value.toLocaleString('en-GB') : significant(value);
}

const VERIFICATION =
  'Every trial checks what its algorithm guarantees, such as that nothing is lost, duplicated or reordered. A case that fails this once has no result.';

function renderSimulation(record: LabResult): Html {
  const { config } = record;
  return html`<ul class="plain">
<li>The algorithms ran in virtual time on a model of the machine’s caches and scheduler. docs/guide/simulated.md describes the model and how its error was measured.</li>
<li>The report has no confidence intervals, because they would show only how little the simulated trials vary.</li>
<li>${VERIFICATION}</li>
<li>Differences below ${percent(noiseFloor(record).ratio)} are treated as equal.</li>
</ul>
${facts([
  ['Seed', String(config.seed)],
  ['Preset', config.effort],
])}`;
}

const SLOW_CONTROL = 'A slow first value can also mean that V8 had not yet optimized the control.';

function renderMethod(record: LabResult): Html {
  const { config, environment, controls, cells } = record;
  const { timer, before, after, otherLoadPct = null } = environment;
  const measured = cells.filter(({ trials }) => trials.length > 0);
  const simulated = cells.filter(({ simulatedNetwork }) => simulatedNetwork).length;
  const floor = noiseFloor(record);
  const isSliced = cells.some(({ trials }) => trials.some(({ slices }) => slices !== undefined));
  const isVerified = !record.warnings.some(({ code }) => code === 'function/not-deterministic');
  const verified = cells.filter((cell) => cell.placement.verified).length;
  const load = before.load1 === null || after.load1 === null ? null : `${before.load1} before, ${after.load1} after`;
  const roundTripsNs = cells.flatMap(({ trials }) => trials.flatMap(({ controlNs }) => controlNs ?? []));
  const controlText = controls.map(({ name, value, unit }) => `${name}: ${controlFigure(value, unit)}`).join('; ');
  return html`
<ul class="plain">
<li>The cases were measured in ${config.params.keepsThreads ? 'threads that lasted for the whole run' : 'worker threads of their own'}${simulated > 0 && `, except ${simulated} that ran in virtual time on a simulated network`}. The order was ${config.order.replaceAll('-', ' ')}: the cases take turns, so that drift affects all of them alike.</li>
<li>${warmupText(measured)}</li>
<li>${verified} of ${counted(cells.length, 'case')} ran on CPUs that were confirmed after pinning.</li>
${isVerified && html`<li>${VERIFICATION}</li>`}
${isSliced && html`<li>Where possible, the compared cases ran in short alternating slices, and a trial is the sum of its slices.</li>`}
<li>A value is the trimmed geometric mean over blocks, and a speedup is the quotient of two values. A time per operation that is not a latency is the elapsed time divided by the operations of all threads together, unless its section says otherwise.</li>
<li>Their confidence intervals (95 % CI) are Yuen’s. With fewer than 10 blocks they are Student’s, of all blocks, so an outlier widens them on its side. They take the block as the independent unit, and need at least ${FEWEST_BLOCKS} blocks. Fitted parameters and medians of other quantities, such as a share in each trial, have bootstrap intervals; shares and percentiles of the samples of all trials together have Wilson’s, which ignore differences between blocks. The upper end for a ratio of percentiles also allows for a clock read in each sample. One process measured everything, so another run may differ by more than they show.</li>
<li>The interval of a speedup is paired by block. A case is faster or slower if the whole confidence interval is outside the noise floor, the same if it is inside, and otherwise inconclusive. A note such as (+12 trials) estimates how many more would decide it.</li>
<li>A case ties with the fastest if it is not slower by this rule, after correcting for the number of comparisons, and its value is within ${percent(MAX_TIE_RATIO - 1)}. That does not show that the two are the same.</li>
<li>The noise floor is ${percent(floor.ratio)} (${floor.from}).</li>
</ul>
${facts([
  ['Seed', String(config.seed)],
  ['Preset', config.effort],
  ['Trials', trialsText(measured)],
  [
    'Timer',
    `${timer.source}, resolution ${timer.resolutionNs === null ? 'unknown' : `${duration(timer.resolutionNs)} or finer`}, cost per read${timer.napNs === undefined ? ' before warm-up' : ''} ${timer.overheadNs === null ? 'unknown' : duration(timer.overheadNs)}${timer.napNs ? `, shortest sleep ${duration(timer.napNs)}` : ''}`,
  ],
  ...(otherLoadPct === null ? [] : [['Other programs', `${otherLoadPct} % of the CPUs, between blocks`] as const]),
  ...(load === null ? [] : [['Load average', `${load}, including this run and earlier programs`] as const]),
  ...(roundTripsNs.length === 0 ? [] : [['Round trips', roundTripText(roundTripsNs)] as const]),
  ...(controlText === '' ? [] : [['Controls', `${controlText}. ${SLOW_CONTROL}`] as const]),
  [
    'Packages',
    Object.entries(record.machine.packages)
      .map(([name, version]) => `${name} ${version ?? 'unknown'}`)
      .join(', '),
  ],
])}`;
}

function warmupText(cells: readonly Cell[]): string {
  const warmed = cells.filter(({ warmup }) => warmup.trials > 0).length;
  const others = warmed < cells.length ? ' The others time a single use, or do any warm-up within each trial.' : '';
  return `${warmed} of ${counted(cells.length, 'measured case')} began with warm-up trials.${others}`;
}

/** As measured: slices, drivers and slow operations make trials longer than the preset says. */
function trialsText(cells: readonly Cell[]): string {
  if (cells.length === 0) return 'none';
  const counts = cells.map(({ trials }) => trials.length);
  const lengthsNs = cells
    .filter(({ simulatedNetwork }) => !simulatedNetwork)
    .map(({ trials }) => median(trials.map(({ durationNs }) => durationNs)));
  const lengths = lengthsNs.length === 0 ? '' : `, with a median length of ${rangeText(lengthsNs, duration)}`;
  return `${rangeText(counts, String)} per case${lengths}`;
}

/** A virtual machine switches between phases, which the control's median hides. */
function roundTripText(timesNs: readonly number[]): string {
  const ends = [quantile(timesNs, 0.05), quantile(timesNs, 0.95)];
  return `between two CPUs, ${rangeText(ends, duration)} in the middle 90 % of the trials; the control is their median`;
}

function rangeText(values: readonly number[], format: (value: number) => string): string {
  return [...new Set([Math.min(...values), Math.max(...values)].map((end) => format(end)))].join(' to ');
}

function controlFigure(value: number, unit: string): string {
  if (unit === 'ns') return duration(value);
  if (unit !== 'ops/s') return `${significant(value)} ${unit}`;
  const scale = scaleFor({ unit }, value);
  return `${significant(value / scale.divisor)} ${scale.unit}`;
}

export function facts(pairs: readonly (readonly [string, Content])[]): Html {
  return html`<dl class="facts">${pairs.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
}
