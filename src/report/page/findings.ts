/** What a run found besides its main finding: advice for other situations, answers, and the verdicts on hypotheses. */

import { counted } from '../../io/counted.ts';
import { type Content, type Html, html } from '../../io/html/html.ts';
import { CI } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noiseFloor } from '../../results/caveats/noise-floor.ts';
import type { Answer, Claim, Figure, LabResult } from '../../results/format/schema.ts';
import {
  type Cells,
  figureName,
  figureRange,
  figureValue,
  requirement,
  rowNames,
} from '../../results/text/figure-text.ts';
import { intervalScope } from '../../results/text/interval-scope.ts';
import { paramText } from '../../results/text/param-text.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { answerSentence, cellsOf, claimSentence, hasFinding, isTable, verdictWord } from '../../results/text/words.ts';
import type { TextTwin } from '../charts/view.ts';
import { renderAdviceTable } from './advice-table.ts';
import { factText } from './facts.ts';
import type { FirstMention } from './first-mention.ts';
import type { PartBody } from './frame.ts';
import { isDecided, type Lead } from './lead.ts';
import { facts, folded, renderTwin } from './section.ts';

/** Of an answer's table; the other rows are folded. */
const MAX_OPEN_ROWS = 4;

export function renderFindings(record: LabResult, lead: Lead, first: FirstMention): PartBody {
  const cells = cellsOf(record);
  // A lab with findings makes one choice. Its sections state the comparisons behind the file's other advice.
  const advice = isDecided(record) ? [] : (record.advice ?? []).filter((one) => one !== lead.advice);
  const answers = record.answers.filter((one) => one !== lead.answer);
  if (advice.length + answers.length === 0) return { content: false };
  const table = renderAdviceTable(advice, cells, first);
  const figures = [...advice.flatMap(({ gain }) => gain ?? []), ...answers.flatMap(({ figures = [] }) => figures)];
  const ids = [...advice.flatMap(({ use }) => use), ...figures.flatMap(({ cells }) => cells.slice(0, 2))];
  const cards = answers.map(
    (answer) => html`<div><h3>${first.unsaid(answer.question)}</h3>${renderAnswer(answer, record, cells, first)}</div>`,
  );
  const content = html`${table}
${cards.length > 0 && html`<div class="cards">${cards}</div>`}
${first.key(ids.flatMap((id) => cells.get(id)?.subject ?? []))}`;
  return isDecided(record)
    ? { content: false, folds: [folded(counted(answers.length, 'further question'), content)] }
    : { content };
}

function renderAnswer(answer: Answer, record: LabResult, cells: Cells, first: FirstMention): Content {
  const { question, figures = [] } = answer;
  if (!isTable(answer)) return html`<p>${first.unsaid(answerSentence(answer, cells, noiseFloor(record).ratio))}</p>`;
  const { head, rows } = byBackend(figures, cells, isSimulated(record));
  const hasMore = rows.length > MAX_OPEN_ROWS;
  const all = figureTable(figures, record, cells);
  return html`${renderTwin(question, { head, rows: rows.slice(0, MAX_OPEN_ROWS) })}
${(hasMore || all.rows.some(([, , interval]) => interval !== '–')) && folded(hasMore ? `All ${figures.length} values` : 'Confidence intervals', renderTwin(`${question} (all)`, all))}`;
}

/** A row for each name, in the order of the figures, and a column for each backend. */
function byBackend(figures: readonly Figure[], cells: Cells, isModel: boolean): TextTwin {
  const columns = Map.groupBy(figures, ({ cells: ids }) => {
    const [backend, other] = new Set(ids.flatMap((id) => cells.get(id)?.backend ?? []));
    return isModel || backend === undefined || other !== undefined ? 'value' : BACKEND_NAMES[backend];
  });
  const named = [...columns].map(([head, own]) => {
    const isRanking = own.every((figure) => figure.cells.length < 2);
    const names = isRanking ? rowNames(own, cells) : own.map((figure) => nameOf(figure, cells));
    return { head, values: new Map(own.map((figure, at) => [names[at], figureValue(figure)])) };
  });
  const names = new Set(named.flatMap(({ values }) => [...values.keys()]));
  return {
    head: ['', ...named.map(({ head }) => head)],
    rows: [...names].map((name) => [name, ...named.map(({ values }) => values.get(name) ?? '–')]),
  };
}

/** Without the backend, which the column's head names. */
function nameOf(figure: Figure, cells: Cells): string {
  return figureName(figure, cells).replace(/(?<! \/) in (?:JavaScript|WebAssembly|simulation)$/, '');
}

/** What an answer or a hypothesis rests on. */
function figureTable(figures: readonly Figure[], record: LabResult, cells: Cells): TextTwin {
  const interval = (figure: Figure) => (isSimulated(record) ? '' : figureRange(figure));
  const threadsOf = ({ cells: [id] }: Figure) => cells.get(id)?.threads;
  const name = (figure: Figure): string => {
    const [own, threads] = [figureName(figure, cells), threadsOf(figure)];
    const isAmbiguous = figures.some((other) => threadsOf(other) !== threads && figureName(other, cells) === own);
    return isAmbiguous && threads !== undefined ? `${own}, ${paramText('threads', threads)}` : own;
  };
  return {
    head: ['', 'value', `${CI} ${intervalScope(record.cells)}`, 'required'],
    rows: figures.map((figure) => [
      name(figure),
      figureValue(figure),
      interval(figure) || '–',
      requirement(figure) || '–',
    ]),
  };
}

const TONES = { held: 'good', 'did not hold': 'bad', undecided: 'quiet' } as const;

/** Only refuted ones are in view. The evidence stays whole, even where two hypotheses share a caveat. */
export function renderHypotheses(record: LabResult, first: FirstMention): PartBody {
  const cells = cellsOf(record);
  const tested = record.claims.filter(hasFinding);
  const list = (claims: readonly Claim[]): Html[] => claims.map((claim) => hypothesis(claim, record, cells, first));
  const refuted = tested.filter(({ verdict }) => verdict === 'did not hold');
  const others = tested.filter((claim) => !refuted.includes(claim));
  const counts = [...Map.groupBy(others, verdictWord)].map(([word, { length }]) => `${length} ${word}`);
  const content = refuted.length > 0 && list(refuted);
  return { content, folds: others.length > 0 ? [folded(`Hypotheses: ${counts.join(', ')}`, list(others))] : [] };
}

/** The sentence gives the worst result, which is all that a confirmed hypothesis needs. */
function hypothesis(claim: Claim, record: LabResult, cells: Cells, first: FirstMention): Html {
  const { title, law, verdict, evidence, figures } = claim;
  const values = Object.entries(evidence).map(([name, value]) => [name, factText(value)] as const);
  const statement = html`<p class="hypothesis"><span class="${TONES[verdict]}">${verdictWord(claim)}</span> <b>${title}.</b> ${claimSentence(claim, cells)}</p>`;
  if (verdict === 'held') return statement;
  return html`${statement}
${law !== null && html`<p class="why">${first.unsaid(`Rationale: ${law}.`)}</p>`}
${figures === undefined ? values.length > 0 && facts(values) : figures.length > 1 && renderTwin(title, figureTable(figures, record, cells))}`;
}
