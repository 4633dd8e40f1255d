/** The first screen: the machines, the answer in one sentence, the fastest algorithm on each, and a chart. */

import { counted, listed } from '../../io/counted.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { percent } from '../../io/quantity.ts';
import { renderTwin, scrolling } from '../../report/page/section.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { headlineOf, leadersOf } from '../headline.ts';
import {
  hasSingleScore,
  MEANS_NOTE,
  mainWorkloads,
  WORKLOAD_NAMES,
  workloadTable,
  workloadTableTitle,
} from '../mean-words.ts';
import type { LabComparison, Ranking } from '../schema.ts';
import { valueText } from '../values.ts';
import {
  caveats,
  fastestDetails,
  largestChanges,
  rankingText,
  runsText,
  titleOf,
  wholeLabSentences,
} from '../words.ts';
import { ratioBars, speedDots, timeBars } from './charts.ts';
import { type Figures, sideHeads, sideName } from './figures.ts';

/** What the first screen has room for. */
const MAX_BARS = 14;
const MAX_CHANGES = 10;

export function renderOpening(comparison: LabComparison, figures: Figures): Html {
  const { sides, labs, isSameMachine } = comparison;
  const [lead, ...workloads] = headlineOf(comparison);
  const main = labs.length === 1 ? labs[0].rankings[0] : null;
  const ofLabs = hasSingleScore(comparison) ? renderLabs : renderWorkloads;
  const chart = isSameMachine ? renderChanges : main === null ? ofLabs : renderRanking;
  return html`<h1>${titleOf(comparison)}</h1>
<p class="lead">${lead}</p>
${workloads.length > 0 && html`<ul class="workloads">${workloads.map(renderWorkload)}</ul>`}
<ul class="sides">${sides.map((_, side) => renderSide(comparison, side, main))}</ul>
${labs.length > 0 && chart(comparison, figures)}
${main !== null && wholeLabSentences(comparison).map((text) => html`<p class="note">${text}</p>`)}
${caveats(comparison).map((text) => html`<p class="notice">${text}</p>`)}`;
}

/** @param sentence - begins with the name of its workload and a colon. */
function renderWorkload(sentence: string): Html {
  const end = sentence.indexOf(':') + 1;
  return html`<li><b>${sentence.slice(0, end)}</b>${sentence.slice(end)}</li>`;
}

function renderSide(comparison: LabComparison, side: number, main: Ranking | null): Html {
  const own = comparison.sides[side];
  const fastest = main === null ? fastestByLab(comparison, side) : fastestIn(main, side);
  return html`<li><b>${sideName(comparison, side)}</b><p class="small">${own.machine.summary} · ${runsText(own)}</p>
${fastest !== null && !comparison.isSameMachine && html`<p>Fastest: ${fastest}</p>`}</li>`;
}

function fastestIn(ranking: Ranking, side: number): Content {
  const best = ranking.fastest[side];
  const threads = counted(ranking.threads[side] ?? 0, 'thread');
  const details = fastestDetails(ranking, side).join('; ');
  return (
    best &&
    html`<b>${best.label}</b>, <span class="word">${valueText(best.time, ranking.metric)}</span> <span class="small word">(${threads})</span>${details && html`<br><span class="small">${details}</span>`}`
  );
}

/** Of the labs in which algorithms compete. */
function fastestByLab({ labs }: LabComparison, side: number): Content {
  const found = labs.flatMap(({ lab, rankings: [main] }) => {
    const best = main.rows.length + main.unmatched > 1 ? main.fastest[side] : null;
    if (!best) return [];
    const names = [best.label, ...best.ties].map((name, at) => [at > 0 && ' or ', html`<b class="word">${name}</b>`]);
    return html`${names} <span class="small word">(${lab}${best.ties.length > 0 && ', tied'})</span>`;
  });
  return found.length === 0 ? null : found.map((one, at) => [at > 0 && ', ', one]);
}

/** How many rows of a ranking the first screen shows at most. */
export function rowsInOpening({ length }: LabComparison['sides']): number {
  return Math.max(3, Math.floor(MAX_BARS / length));
}

function caption(title: string, detail: string): Html {
  return html`<p class="caption"><b>${title}</b> ${detail}</p>`;
}

function renderRanking({ labs, sides, headline }: LabComparison, figures: Figures): Content {
  const [ranking] = labs[0].rankings;
  const rows = leadersOf(ranking, rowsInOpening(sides));
  const bars = rows.map(({ label, times }) => ({ name: label, sides: times.map((figure) => ({ figure })) }));
  const details = [
    BACKEND_NAMES[ranking.backend],
    rows.length < ranking.rows.length && `the fastest ${rows.length} of ${ranking.rows.length}`,
    rows.some(({ times }) => times.some((time) => time?.low)) && 'lines: 95 % CI',
  ];
  return [
    caption(rankingText(ranking), details.filter(Boolean).join(' · ')),
    figures.add(headline, timeBars(bars, ranking.metric, sides)),
  ];
}

function renderLabs({ labs, sides, headline }: LabComparison, figures: Figures): Content {
  const rows = labs.map(({ title, speed }) => ({
    name: title,
    sides: speed.map((estimate) => (estimate === null ? null : { figure: { estimate, low: null, high: null } })),
  }));
  const chart = ratioBars(rows, `speed relative to ${sides[0].title}, higher is better`, sides);
  return [caption('Speed by lab', 'geometric mean of the cases that all its sides have'), figures.add(headline, chart)];
}

function renderWorkloads(comparison: LabComparison, figures: Figures): Content {
  const { means, headline } = comparison;
  const rows = mainWorkloads(means).map(({ workload, speed }) => ({
    name: WORKLOAD_NAMES[workload],
    speeds: speed.map((estimate) => (estimate === null ? null : { estimate, low: null, high: null })),
  }));
  return [caption('Speed by workload', 'band: noise floor'), figures.add(headline, speedDots(rows, comparison))];
}

/** The mean of each lab in each workload. */
export function renderMeans(comparison: LabComparison): Html {
  return html`<p class="question">${workloadTableTitle(comparison)}.</p>
${renderTwin('Speed by workload and lab', workloadTable(comparison, { withRanges: true }))}
<p class="note">${MEANS_NOTE}</p>`;
}

function renderChanges(comparison: LabComparison, figures: Figures): Content {
  const rows = largestChanges(comparison)
    .slice(0, MAX_CHANGES)
    .map(({ name, row }) => ({
      name,
      speeds: comparison.sides.map((side) => row.against.find((one) => one.side === side.name)?.ratio ?? null),
    }));
  return [
    caption('Largest changes', 'band: noise floor'),
    figures.add(comparison.headline, speedDots(rows, comparison)),
  ];
}

/** Each side's fastest algorithm in each lab's main section. */
export function renderOverview(comparison: LabComparison): Html {
  const rows = comparison.labs.map(({ title, rankings: [main] }) => {
    const cells = comparison.sides.map((_, side) => html`<td class="text">${fastestIn(main, side) ?? '–'}</td>`);
    return html`<tr><th scope="row">${title}<br><span class="small">${rankingText(main)}</span></th>${cells}</tr>`;
  });
  const controls = comparison.labs.flatMap(({ lab, rankings: [main] }) =>
    main.controls.length > 0 ? `${listed(main.controls)} (${lab})` : [],
  );
  const table = scrolling(
    'Labs',
    html`<table class="wrapping"><thead><tr><td></td>${sideHeads(comparison)}</tr></thead><tbody>${rows}</tbody></table>`,
  );
  return html`${table}
<p class="note">Algorithms within the noise floor of ${percent(comparison.noiseFloor.ratio)} are tied.${controls.length > 0 && ` Measured only for reference, and not ranked: ${controls.join('; ')}.`}</p>`;
}
