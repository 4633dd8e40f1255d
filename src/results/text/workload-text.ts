/** The workload that several cases share, in a few words for its name or for a caption. */
import { counted } from '../../io/counted.ts';
import { shortDuration } from '../../io/quantity.ts';
import type { Cell } from '../format/schema.ts';
import { exactDuration, hasUnit, paramText } from './param-text.ts';

/** `false` leaves out a value that goes without saying. */
type Phrase = (value: number, pauseNs?: number) => string | false;

/** These give the threads work besides their operations. */
const WORK: readonly (readonly [name: string, phrase: Phrase])[] = [
  ['insideNs', (ns) => ns > 0 && `${exactDuration(ns)} inside`],
  ['outsideNs', (ns) => ns > 0 && `${exactDuration(ns)} outside`],
  ['thinkNs', (ns) => ns > 0 && `${exactDuration(ns)} between calls`],
  ['workNs', (ns) => ns > 0 && `${exactDuration(ns)} of work`],
];

/** These parameters are unclear under their own names. */
const PHRASES: ReadonlyMap<string, Phrase> = new Map<string, Phrase>([
  ...WORK,
  ['readPercent', (percent) => `${percent} % reads`],
  ['capacitySlots', (slots) => `${slots} slots`],
  ['pauses', backoffText],
  ['batch', (size) => `batches of ${size}`],
  ['unitSteps', (steps) => steps > 0 && `${counted(steps, 'multiplication')} per unit`],
  ['valueWords', (words) => `${Int32Array.BYTES_PER_ELEMENT * words} bytes`],
  ['dataLines', (lines) => counted(lines, 'data line')],
  ['keys', (keys) => counted(keys, 'key')],
  ['chained', (isChained) => `${isChained ? 'dependent' : 'independent'} accesses`],
  ['gapUs', (us) => `wait of ${exactDuration(1000 * us)}`],
  ['fastUs', (us) => `${exactDuration(1000 * us)} per reply`],
  ['slowPercent', (percent) => `${percent} % of replies are slow`],
]);

/** After "with", these read better than the phrases that name a workload. */
const PHRASES_IN_SENTENCE: ReadonlyMap<string, Phrase> = new Map<string, Phrase>([
  ...PHRASES,
  ['insideNs', (ns) => ns > 0 && `${exactDuration(ns)} of work inside the lock`],
  ['outsideNs', (ns) => ns > 0 && `${exactDuration(ns)} of work outside the lock`],
  ['thinkNs', (ns) => ns > 0 && `${exactDuration(ns)} of work between calls`],
  ['workNs', (ns) => ns > 0 && `an average of ${exactDuration(ns)} of work`],
  ['pauses', (pauses, pauseNs) => `a ${backoffText(pauses, pauseNs)}`],
  ['valueWords', (words) => `values of ${Int32Array.BYTES_PER_ELEMENT * words} bytes`],
  ['gapUs', (us) => `a wait of ${exactDuration(1000 * us)}`],
  ['poolMB', (megabytes) => `a pool of ${megabytes} MB`],
  ['slowPercent', (percent) => `${percent} % slow replies`],
]);

/** Returns the phrases that name a workload. */
export function workloadPhrases(cells: readonly Cell[], chosen: readonly string[]): string[] {
  const phrases = sharedSettings(PHRASES, cells, chosen);
  return isOneTightLoop(cells) ? ['tight loop', ...phrases] : phrases;
}

export function settingsInSentence(cells: readonly Cell[], chosen: readonly string[], pauseNs?: number): string[] {
  return sharedSettings(PHRASES_IN_SENTENCE, cells, chosen, pauseNs);
}

/** Several benchmark loops are several workloads, which the columns name. */
export function isOneTightLoop(cells: readonly Cell[]): boolean {
  return cells.every((cell) => cell.scenario === cells[0].scenario && isTightLoop(cell));
}

/**
 * Returns a phrase for each parameter that has one value in all cases. A parameter without a unit often selects a variant
 * by its number, so it is left out unless it has a phrase or the user has set it.
 *
 * @param chosen - the names of `--param`.
 * @param pauseNs - the time of a pause in these cases, if it is known.
 */
function sharedSettings(
  wording: ReadonlyMap<string, Phrase>,
  cells: readonly Cell[],
  chosen: readonly string[],
  pauseNs?: number,
): string[] {
  const params: Cell['params'] = Object.assign({}, ...cells.map((cell) => cell.params));
  return Object.entries(params).flatMap(([name, value]) => {
    const isChosen = chosen.includes(name);
    // A tunable that the user has set applies to some rows only.
    const affected = isChosen ? cells.filter((cell) => name in cell.params) : cells;
    if (affected.some((cell) => cell.params[name] !== value)) return [];
    const phrase = wording.get(name)?.(value, pauseNs);
    if (phrase) return phrase;
    return isChosen || (hasUnit(name) && value !== 0) ? paramText(name, value) : [];
  });
}

function backoffText(pauses: number, pauseNs?: number): string {
  const time = pauseNs === undefined ? '' : ` (${shortDuration(pauses * pauseNs)})`;
  return `backoff of ${counted(pauses, 'pause')}${time}`;
}

function isTightLoop({ params }: Cell): boolean {
  const lengths = WORK.flatMap(([name]) => params[name] ?? []);
  const isPaced = params.itemsPerSecond !== undefined;
  return lengths.length > 0 && lengths.every((ns) => ns === 0) && !isPaced;
}
