/** The scoreboard as a shaded table. Weight, marks and lightness carry its meaning, so it needs no colour. */
import { counted } from '../../io/counted.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { shortTimes } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { timeText } from '../../results/text/caption.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { isClearGain, speedupOf } from '../../results/values/contest.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import { whyUnranked } from '../../results/values/workloads.ts';
import {
  type Block,
  type BoardRow,
  headlineCases,
  type Scoreboard,
  scoresIn,
  type WorstCase,
} from '../scoreboard/scoreboard.ts';
import type { Score } from '../scoreboard/scores.ts';
import { SHADE_LABELS, shadeOf } from '../scoreboard/shades.ts';
import { anchor, scrolling } from './section.ts';

export const SCOREBOARD_SHEET = new URL('scoreboard.css', import.meta.url);

const BACKEND_TAGS = { js: 'JS', wasm: 'Wasm' } as const;

interface Layout {
  /** The cases of the headline, if the table has them all. */
  readonly outlined: readonly Score[];
  readonly hasBothBackends: boolean;
  readonly hasSeveralKinds: boolean;
}

export function renderScoreboard(record: LabResult, board: Scoreboard): Html {
  const scores = scoresIn(board.blocks);
  const cited = headlineCases(record).map((id) => scores.find(({ row }) => row.cell.id === id));
  const layout: Layout = {
    outlined: cited.every((score) => score !== undefined) ? cited : [],
    hasBothBackends: new Set(scores.map(({ row }) => row.cell.backend)).size > 1,
    hasSeveralKinds: new Set(scores.map(({ row }) => row.cell.kind)).size > 1,
  };
  const tables = html`${board.blocks.map((block) => renderBlock(record, block, layout))}`;
  return html`<figure class="board">${scrolling('Workloads by strategies', tables)}<figcaption>${renderKey(record, board, layout)}</figcaption></figure>
${board.worst !== undefined && html`<p>${worstSentence(record, board.worst, layout)}</p>`}`;
}

function renderBlock({ subjects }: LabResult, block: Block, layout: Layout): Html {
  const { shared, strategies, rows } = block;
  const { kind, backend, simulated } = rows[0].fastest.cell;
  const traits = [
    layout.hasSeveralKinds && kind,
    !layout.hasBothBackends && !simulated && BACKEND_NAMES[backend],
    ...shared,
  ];
  const backends = [...Map.groupBy(rows, ({ fastest }) => fastest.cell.backend).values()];
  const heads = strategies.map((strategy) => {
    const description = subjects.find(({ name }) => subjectName(name) === strategy)?.title ?? strategy;
    // A name may wrap before its argument.
    const parts = strategy.split(/(?=\(\w)/).map((part) => html`${part}<wbr>`);
    return html`<th scope="col" title="${description}"><b>${parts}</b></th>`;
  });
  return html`<table><thead><tr><th scope="col">Workload <span>${traits.filter(Boolean).join(', ')}</span></th>${heads}</tr></thead>
${backends.map((own) => html`<tbody>${own.map((row) => renderRow(row, strategies, layout))}</tbody>`)}</table>`;
}

function renderRow({ name, fastest, scores }: BoardRow, strategies: readonly string[], layout: Layout): Html {
  const tag = layout.hasBothBackends && html`<span class="tag">${BACKEND_TAGS[fastest.cell.backend]}</span> `;
  const cells = strategies.map((strategy) => {
    const score = scores.find((candidate) => candidate.strategy === strategy);
    return score === undefined ? html`<td></td>` : renderScore(score, layout);
  });
  return html`<tr><th scope="row">${tag}<a href="#${anchor(scores[0].row.section.id)}">${name}</a></th>${cells}</tr>\n`;
}

/** The keyboard stops once in each row, at its name. */
function renderScore(score: Score, { outlined }: Layout): Html {
  const { row, standing, ratio, text } = score;
  const shade = (standing === 'best' || standing === 'slower') && `shade-${shadeOf(ratio)}`;
  const classes = [standing, shade, outlined.includes(score) && 'cited'].filter(Boolean).join(' ');
  const tooltip =
    standing === 'invalid'
      ? (row.failure ?? text)
      : `${text} (${timeText([row.cell])}), ${shortTimes(ratio)} the fastest`;
  return html`<td class="${classes}"><a href="#${anchor(row.section.id)}" title="${tooltip}" tabindex="-1">${text}</a></td>`;
}

function renderKey(record: LabResult, { blocks, omitted }: Scoreboard, { outlined }: Layout): Content {
  const scores = scoresIn(blocks);
  const unranked = scores
    .filter(({ standing }) => standing === 'unranked')
    .map(({ strategy, row }) => `${strategy} ${whyUnranked(row.cell, record)}`);
  const hasGaps = blocks.some(({ rows, strategies }) => rows.some((row) => row.scores.length < strategies.length));
  const doubt = isSimulated(record) ? 'Within the simulation’s error of the fastest' : 'Noisy, or not clearly slower';
  const darkest = Math.max(...scores.map(({ ratio }) => shadeOf(ratio)));
  const entries = [
    'Time against the row’s fastest:',
    ...SHADE_LABELS.slice(0, darkest + 1).map((label, shade) => html`<span class="shade-${shade}">${label}</span>`),
    outlined.length > 0 && html`<span class="cited">headline</span>`,
    scores.some(({ isUncertain }) => isUncertain) && `~\u00a0${doubt}.`,
    unranked.length > 0 && `In parentheses, not ranked: ${[...new Set(unranked)].join('; ')}.`,
    hasGaps && 'Blank: not measured.',
    scores.some(({ row }) => sumsThreads(row.cell)) && 'A throughput is shown as time ÷ all threads’ operations.',
    omitted > 0 && `The sections have ${counted(omitted, 'more workload')}.`,
  ];
  return entries.filter(Boolean).map((entry) => html`${entry} `);
}

function worstSentence(record: LabResult, { row, score, workloads }: WorstCase, { hasBothBackends }: Layout): Html {
  const { strategy, ratio } = score;
  const scope = `In its ${workloads} workloads`;
  if (score.row === row.fastest)
    return html`${scope}, the recommended strategy <b>${strategy} has the shortest time</b>.`;

  const { backend } = row.fastest.cell;
  const winner = row.scores.find((other) => other.row === row.fastest)?.strategy;
  const where = hasBothBackends ? `${BACKEND_TAGS[backend]}, ${row.name}` : row.name;
  const doubt = !isClearGain(record, speedupOf(record, row.fastest, score.row)) && ', whose lead is not clear';
  return html`${scope}, the recommended strategy <b>${strategy} takes at worst ${shortTimes(ratio)} as long as the fastest</b>, ${winner}${doubt}. <span class="small">(${where})</span>`;
}
