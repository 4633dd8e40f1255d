/** What a run found, in sentences: from the figures of the record, or as the version that wrote it worded them. */
import { type Cells, figureClause, figureRange, figureValue, isOutside, requirement, rowNames } from './figure-text.ts';
import type { Advice, Answer, Claim, Figure, LabResult } from './format/schema.ts';
import { comparesUnverified } from './placement-doubts.ts';
import { backendName } from './series-style.ts';

/** How verdicts read; files keep the words of the format. */
export const VERDICT_WORDS: Readonly<Record<Claim['verdict'], string>> = {
  held: 'confirmed',
  'did not hold': 'refuted',
  undecided: 'undecided',
};

export const NOT_MODELLED = 'not modelled';

export function verdictWord({ verdict, notModelled }: Claim): string {
  return notModelled === undefined ? VERDICT_WORDS[verdict] : NOT_MODELLED;
}

/** @param what - `thread migration`. */
export function notModelledSentence(what: string): string {
  return `The simulator does not model ${what}.`;
}

/** More names, or figures of one backend, than this are left to the table. */
const MOST_NAMED = 3;
/** What a program pays comes first. */
const BACKENDS = ['js', 'wasm'] as const;
/** An interval this much wider than 1 belongs beside its figure. */
const WIDE = 1.2;

export type { Cells };

export function cellsOf(record: LabResult): Cells {
  return new Map(record.cells.map((cell) => [cell.id, cell]));
}

/** Whether a claim has a line of its own: it was measured, or says why a simulation cannot decide it. */
export function hasFinding({ figures, notModelled }: Claim): boolean {
  return figures?.length !== 0 || notModelled !== undefined;
}

/** Of several figures the one speaks that breaks what is required, or comes closest to it. */
export function claimSentence({ figures, needs, notModelled, sentence }: Claim, cells: Cells): string {
  if (notModelled !== undefined) return notModelledSentence(notModelled);
  if (figures === undefined) return sentence;
  const required = figures.filter((figure) => requirement(figure) !== '');
  const broken = required.filter(isOutside);
  const among = broken.length > 0 ? broken : required.length > 0 ? required : figures;
  if (among.length === 0) return `Not measured${needs === undefined ? '' : `: it takes ${needs}`}.`;
  const shown = among.reduce((worst, one) => (margin(one) < margin(worst) ? one : worst));
  const others = required.length > 1 ? ` (the worst of ${required.length} results)` : '';
  const need = requirement(shown) === '' ? '' : `; required: ${requirement(shown)}`;
  const why = needs === undefined ? '' : ` Deciding it takes ${needs}.`;
  const isDoubtful = among.some(({ cells: ids }) => {
    const [one, other] = ids.map((id) => cells.get(id));
    return one && other && comparesUnverified(one, other);
  });
  const doubt = isDoubtful ? ' The placement was not verified.' : '';
  return `${figureClause(shown, cells)}${range(shown)}${need}${others}.${doubt}${why}`;
}

/** How far the interval keeps away from its limits, as a factor; below 1 an end lies outside. */
function margin({ estimate, low, high, required: { above, below } = {} }: Figure): number {
  return Math.min(
    above === undefined ? Number.POSITIVE_INFINITY : (low ?? estimate) / above,
    below === undefined ? Number.POSITIVE_INFINITY : below / (high ?? estimate),
  );
}

/** ` (95 % CI 1.72–2.33)` */
function range(figure: Figure): string {
  const text = figureRange(figure);
  return text === '' ? '' : ` (${figure.range ?? '95 % CI'} ${text})`;
}

/** A noisy figure is not stated as a fact. */
function noisyRange(figure: Figure): string {
  const { low, high } = figure;
  return low !== null && high !== null && high > WIDE * low ? range(figure) : '';
}

/** Comparisons as clauses; rankings as lists, one for each backend. */
export function answerSentence({ figures, lead, template, answer }: Answer, cells: Cells): string {
  if (figures === undefined) return answer;
  if (template !== undefined) return `${filledIn(template, figures)}.`;
  const [first] = figures;
  if (lead !== undefined && first !== undefined)
    return `${includesOne(first) ? 'Undecided:' : lead} ${figureValue(first)}${noisyRange(first)}.`;
  const [ranked, compared] = [true, false].map((single) => figures.filter((one) => one.cells.length < 2 === single));
  const lists = [...BACKENDS, undefined].flatMap((backend) => {
    const own = ranked.filter((figure) => cells.get(figure.cells[0] ?? '')?.backend === backend);
    const names = rowNames(own, cells);
    const told = own.slice(0, MOST_NAMED).map((one, at) => `${names[at]} ${figureValue(one)}${noisyRange(one)}`);
    if (own.length > MOST_NAMED) told.push(`${own.length - MOST_NAMED} more in the table`);
    const [cell] = own.flatMap((figure) => cells.get(figure.cells[0] ?? '') ?? []);
    return own.length === 0 ? [] : `${cell === undefined ? '' : `${backendName(cell)}: `}${told.join(', ')}`;
  });
  const clauses = compared.map((figure) => `${figureClause(figure, cells)}${noisyRange(figure)}`);
  return `${[...lists, ...clauses].join('; ')}.`;
}

/** Two digits of each factor: `takes 24 times as long`. */
function filledIn(template: string, figures: readonly Figure[]): string {
  const factors = figures.map(({ estimate }) => Number(estimate.toPrecision(2)).toLocaleString('en-GB'));
  return template.replaceAll('{}', () => factors.shift() ?? '–');
}

/** A ratio that may be a gain or a loss. */
function includesOne({ unit, low, high }: Figure): boolean {
  return unit === 'x' && low !== null && high !== null && low <= 1 && high >= 1;
}

/** One line for a phone: `Use spsc-batched`. How sure that is stands in the advice below it. `null`: too little was measured. */
export function headlineOf(
  { advice = [], answers }: Pick<LabResult, 'advice' | 'answers'>,
  cells: Cells,
): string | null {
  const [first, ...others] = advice;
  if (first === undefined) {
    const whole = answers.find(({ template }) => template !== undefined);
    if (whole?.template !== undefined) return filledIn(whole.template, whole.figures ?? []);
    const { question, lead = '', figures: [figure] = [] } = answers.find(({ lead }) => lead !== undefined) ?? {};
    if (figure === undefined) return null;
    return includesOne(figure) ? `${question} Undecided` : `${lead} ${figureValue(figure)}${noisyRange(figure)}`;
  }
  const isDecided = advice.every(({ gain }) => gain === null || outcome(gain) === 'better');
  const everywhere = namesOf(first, cells).find((name) => others.every((one) => namesOf(one, cells).includes(name)));
  return isDecided && others.length > 0 && everywhere !== undefined
    ? `Use ${everywhere}`
    : choice(first, cells, MOST_NAMED);
}

function namesOf({ use }: Pick<Advice, 'use'>, cells: Cells): string[] {
  return [...new Set(use.map((id) => cells.get(id)?.subject ?? id))];
}

/** `a`, `a or b`, `a, b or c`; `a or 4 others` where there are more than `most`. */
function listed(names: readonly string[], most: number): string {
  if (names.length > most) return `${names[0]} or ${names.length - 1} others`;
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names[names.length - 1]}`;
}

/** How a gain reads: surely more, surely less, or neither. */
function outcome({ low, high, required: { above = 1 } = {} }: Figure): 'better' | 'worse' | 'open' {
  if (low !== null && low > above) return 'better';
  return high !== null && high < 1 / above ? 'worse' : 'open';
}

function choice({ gain, when, use }: Advice, cells: Cells, most = Number.POSITIVE_INFINITY): string {
  const where = when === undefined ? '' : ` ${when}`;
  const best = listed(namesOf({ use }, cells), most);
  const how = gain === null ? 'better' : outcome(gain);
  if (how === 'worse') return `Keep ${rivalOf(gain, cells)}${where}`;
  return how === 'open' ? `Undecided between ${best} and ${rivalOf(gain, cells)}${where}` : `Use ${best}${where}`;
}

function rivalOf(gain: Figure | null, cells: Cells): string {
  return cells.get(gain?.cells[1] ?? '')?.subject ?? 'the other';
}

/** With all names, the gain, how sure it is, and what to mind. */
export function adviceSentence(advice: Advice, cells: Cells): string {
  const { gain, note, use } = advice;
  const backend = backendName(cells.get(use[0]) ?? { backend: 'js' });
  const notes = note === undefined || (gain && outcome(gain) === 'worse') ? '' : ` ${note}`;
  if (gain === null) return `${choice(advice, cells)} (${backend}).${notes}`;
  const range = figureRange(gain);
  const sure = range === '' ? 'too few blocks for an interval' : `95 % CI ${range}`;
  const isClear = outcome(gain) === 'better' && namesOf(advice, cells).length === 1;
  const subject = isClear ? '' : `${cells.get(use[0])?.subject} is `;
  const gains = `${subject}${figureValue(gain)} as fast as ${rivalOf(gain, cells)}`;
  return `${choice(advice, cells)}: ${gains} (${sure}, ${backend}).${notes}`;
}

/** Whether the run left open what to use. */
function isOpen({ gain }: Advice): boolean {
  return gain !== null && outcome(gain) === 'open';
}

/** What decides advice that this run left open; `null`: none is open. */
export function repeatSentence({ advice = [], cells }: Pick<LabResult, 'advice' | 'cells'>): string | null {
  if (!advice.some(isOpen)) return null;
  const isSimulated = cells.some(({ simulated }) => simulated);
  return `To decide, repeat the run ${isSimulated ? '' : 'on an idle machine, or '}with --thorough.`;
}
