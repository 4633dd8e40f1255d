/** A comparison as one HTML file that needs no network and no script. */
import { renderDocument } from '../io/html/document.ts';
import { type Content, type Html, html } from '../io/html/html.ts';
import { moment } from '../io/moment.ts';
import { percent, range, ratioText, scaleFor, significant } from '../io/quantity.ts';
import { anchor, folded, scrolling } from '../report/page/section.ts';
import { BACKEND_NAMES } from '../results/series-style.ts';
import { GATE_HEADLINES } from './gate-words.ts';
import { intervalSvg, type Mark, spanOf } from './interval-svg.ts';
import type { Against, Gate, LabComparison, Row, Table } from './schema.ts';
import { isApart, runsText, summary, tableNote } from './words.ts';

export function renderComparison(comparison: LabComparison): string {
  const { sides, conclusions, gate } = comparison;
  const [answer, ...notes] = summary(comparison);
  const body = html`<a class="skip" href="#content">Skip to the comparison</a>
<header>
<p class="kicker">crosscore laboratory / comparison</p>
<h1>${answer}</h1>
<ul class="plain">${notes.map((note) => html`<li>${note}</li>`)}</ul>
</header>
<main id="content">
${gate && renderGate(gate)}
${renderSides(comparison)}
${conclusions.length > 0 && renderConclusions(comparison)}
${renderTables(comparison)}
${renderInputs(comparison)}
</main>`;
  const title = `${sides.map(({ from }) => from).join(' and ')}: comparison`;
  return renderDocument({ title, sheets: [new URL('page.css', import.meta.url)], body });
}

function renderGate({ outcome, findings }: Gate): Html {
  const lists = findings.map(
    ({ reason, items, remedy }) =>
      html`<h3>${reason}</h3><ul>${items.map((item) => html`<li>${item}</li>`)}</ul><p>${remedy}</p>`,
  );
  return html`<section aria-labelledby="gate"><h2 id="gate">Regression gate</h2><p>${GATE_HEADLINES[outcome]}</p>${lists}</section>`;
}

function sideName(name: string, at: number): Html {
  return html`<span class="side-name side-${at % 4}">${name}</span>`;
}

function renderSides({ sides, facts, isSameMachine }: LabComparison): Html {
  const heads = sides.map(({ name }, at) => html`<th scope="col">${sideName(name, at)}</th>`);
  const rows = [
    { name: 'From', values: sides.map(({ from }) => from) },
    { name: 'Runs', values: sides.map(runsText) },
    ...facts,
  ];
  return html`<section aria-labelledby="machines"><h2 id="machines">${isSameMachine ? 'One machine' : 'Different machines'}</h2>
<p>${facts.length === 0 ? 'No recorded fact differs.' : 'What differs, as far as it was recorded:'}</p>
${scrolling(
  'Sides',
  html`<table><thead><tr><td></td>${heads}</tr></thead><tbody>${rows.map(
    ({ name, values }) =>
      html`<tr><th scope="row">${name}</th>${values.map((value) => html`<td class="text">${value ?? '–'}</td>`)}</tr>`,
  )}</tbody></table>`,
)}</section>`;
}

function renderConclusions({ sides, conclusions }: LabComparison): Html {
  const rows = conclusions.map(
    ({ lab, question, answers, goesWith }) =>
      html`<tr><th scope="row">${question}<br><span class="small">${lab}${
        goesWith.length > 0 && `, goes with: ${goesWith.join(', ')}`
      }</span></th>${answers.map((answer) => html`<td class="text">${answer ?? '–'}</td>`)}</tr>`,
  );
  return html`<section aria-labelledby="conclusions"><h2 id="conclusions">Different conclusions</h2>
${scrolling(
  'Conclusions',
  html`<table class="wrapping"><thead><tr><td></td>${sides.map(({ name }, at) => html`<th scope="col">${sideName(name, at)}</th>`)}</tr></thead><tbody>${rows}</tbody></table>`,
)}</section>`;
}

/** Rows that differ are in sight, the others one click away; tables without any come last. */
function renderTables(comparison: LabComparison): Html {
  const { tables, noiseFloor } = comparison;
  const split = tables.map((table) => {
    const differing = table.rows.filter((row) => isApart(table, row, noiseFloor.ratio));
    return { table, differing, others: table.rows.filter((row) => !differing.includes(row)) };
  });
  const quiet = split.filter(({ differing }) => differing.length === 0);
  const note = (table: Table) => html`<p class="note">${table.lab}: ${tableNote(table)}.</p>`;
  return html`${split
    .filter((one) => !quiet.includes(one))
    .map(({ table, differing, others }, at) => {
      const id = `${anchor(table.section)}-${at}`;
      return html`<section aria-labelledby="${id}"><h2 id="${id}">${table.title}</h2>${note(table)}
${renderRows(table, differing, comparison)}
${others.length > 0 && folded(`${others.length} other rows`, renderRows(table, others, comparison))}</section>`;
    })}
${
  quiet.length > 0 &&
  html`<section aria-labelledby="quiet"><h2 id="quiet">Without a sure difference</h2>
${quiet.map(({ table, others }) => folded(`${table.title} (${table.lab}, ${others.length})`, html`${note(table)}${renderRows(table, others, comparison)}`))}</section>`
}`;
}

function renderRows(table: Table, rows: readonly Row[], { sides, noiseFloor }: LabComparison): Html {
  const isCost = table.quantity === 'cost';
  const others = isCost ? sides.slice(1) : [];
  const span = spanOf(
    table.rows.flatMap((row) => marksOf(row, isCost).flatMap(({ figure }) => figure ?? [])),
    noiseFloor.ratio,
  );
  const heads = [
    html`<th scope="col">subject</th><th scope="col">backend</th><th scope="col">${isCost ? 'speed ratio' : table.quantity}</th>`,
    ...sides.map(({ name }, at) => html`<th scope="col" class="number">${sideName(name, at)}</th>`),
    ...others.map(
      ({ name }) => html`<th scope="col" class="number">${name} over ${sides[0].name}</th><th scope="col">verdict</th>`,
    ),
  ];
  const body = rows.map(
    (row) => html`<tr><th scope="row">${row.label}</th><td>${BACKEND_NAMES[row.backend]}</td>
<td>${intervalSvg(marksOf(row, isCost), span, noiseFloor.ratio)}</td>
${row.sides.map((side) => html`<td class="number">${figureText(side, isCost)}</td>`)}
${others.map(({ name }) => verdictCells(row.against.find(({ side }) => side === name)))}</tr>`,
  );
  return scrolling(table.title, html`<table><thead><tr>${heads}</tr></thead><tbody>${body}</tbody></table>`);
}

/** Of costs the ratios to the first side, of speedups those of each side. */
function marksOf({ sides, against }: Row, isCost: boolean): Mark[] {
  if (!isCost) return sides.map((side, at) => ({ side: at, figure: side?.figure ?? null }));
  return against.map(({ ratio }, at) => ({ side: at + 1, figure: ratio }));
}

function figureText(side: Row['sides'][number], isCost: boolean): Content {
  if (!side?.figure)
    return side?.failure === undefined ? '–' : html`<span class="bad" title="${side.failure}">failed</span>`;
  const { estimate, low, high } = side.figure;
  if (!isCost) return ratioText(side.figure);
  const { unit, divisor } = scaleFor({ unit: 'ns' }, estimate);
  const interval = range(low, high, divisor);
  return `${significant(estimate / divisor)} ${unit}${interval && ` (${interval})`}`;
}

const TONES: Readonly<Record<Against['verdict'], string>> = {
  faster: 'good',
  slower: 'bad',
  same: '',
  inconclusive: 'quiet',
};

function verdictCells(against: Against | undefined): Html {
  if (against === undefined) return html`<td></td><td></td>`;
  const { ratio, verdict, isSameCode } = against;
  const isFound = verdict === 'faster' || verdict === 'slower';
  const code = isFound && isSameCode !== null && (isSameCode ? ', same code' : ', other code');
  return html`<td class="number">${ratioText(ratio)}</td><td class="word"><span class="${TONES[verdict]}">${verdict}</span><span class="small">${code}</span></td>`;
}

function renderInputs({ sides, noiseFloor }: LabComparison): Html {
  const rows = sides.flatMap(({ name, inputs }, at) =>
    inputs.map(
      ({
        file,
        sha256,
        startedAt,
        command,
      }) => html`<tr><td>${sideName(name, at)}</td><th scope="row">${file}</th><td class="word">${moment(startedAt)}</td>
<td><code>${command}</code></td><td><code>${sha256}</code></td></tr>`,
    ),
  );
  const heads = ['side', 'file', 'started', 'command', 'SHA-256'].map((head) => html`<th scope="col">${head}</th>`);
  return html`<section aria-labelledby="method"><h2 id="method">Method and files</h2>
<ul class="plain">
<li>Bars are 95 % intervals on a logarithmic scale; the band is the noise floor around 1.</li>
<li>Each run counts as one value, the median of its trials. A verdict takes 5 runs on each side, a difference beyond the noise floor of ${percent(noiseFloor.ratio)} plus the drift of the machine, and a chance below 1 % that equal sides differ as much (Welch’s test, or runs that do not overlap). With 2 to 4 runs, only a difference beyond 2x counts. At most about 2 % of all differences found are false (Benjamini and Hochberg).</li>
<li>Only trials are compared beside which a round trip between two CPUs took about as long on both sides: a virtual machine changes its speed. Where too few runs have such trials, all are compared, against a wider threshold.</li>
<li>Between machines, ratios within a run are compared. With a single run their intervals hold for that run only.</li>
</ul>
${scrolling('Files', html`<table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`)}</section>`;
}
