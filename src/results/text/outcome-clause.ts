/** The words for the four outcomes of a comparison. Its caller only names what is compared. */

import { listed } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import type { Figure } from '../format/schema.ts';
import { exceedsTie } from '../values/contest.ts';
import { factorOf, type Outcome, ratiosOfShortSeries } from '../values/outcome.ts';

interface Terms {
  /** What both values have in common: `With 2 threads`. It opens the clause. */
  readonly setting?: string | undefined;
  /** The subject of the clause needs a plural verb. */
  readonly isPlural?: boolean;
}

/** `mcs is 2.0x as fast as ticket`, or with `where`: `a handoff takes 2.0x as long between two nodes as within one`. */
export interface Rivals extends Terms {
  readonly subject: string;
  readonly where?: string | undefined;
  readonly than: string;
}

/** `backoff makes a CAS loop 2.0x as fast` */
export interface Change extends Terms {
  readonly change: string;
  readonly of: string;
}

export type Compared = Rivals | Change;

/** The words for one side of a ratio of 1. */
interface Side {
  readonly adjective: string;
  readonly comparative: string;
}

const FAST: Side = { adjective: 'fast', comparative: 'faster' };
const SLOW: Side = { adjective: 'slow', comparative: 'slower' };
const LONG: Side = { adjective: 'long', comparative: 'longer' };
const HIGH: Side = { adjective: 'high', comparative: 'higher' };
const LOW: Side = { adjective: 'low', comparative: 'lower' };

const SPEEDS: readonly string[] = ['speed', 'rate', 'bandwidth'];

/**
 * Returns a clause without a full stop. It begins with the setting or the subject, as they are given.
 *
 * @param values - stated in place of the factor of a gain or a loss.
 */
export function outcomeClause(outcome: Outcome, compared: Compared, values?: readonly [string, string]): string {
  const { kind, ratio, figure } = outcome;
  const [above, below] = sidesOf(ratio.quantity);
  switch (kind) {
    case 'gain':
    case 'loss': {
      const side = kind === 'gain' ? above : below;
      if (values === undefined) return factorClause(compared, shortTimes(figure.estimate), side);
      return `${clause(compared, verbOf(compared, side), `far ${side.comparative}`, 'than')}: ${values.join(' against ')}`;
    }
    case 'equal':
      return 'change' in compared ? unchangedClause(compared, above) : factorClause(compared, 'about', above);
    case 'undecided': {
      const leaning = ratio.estimate > 1 ? [above] : [below];
      const sides = hasLeaning(ratio) ? leaning : sidesOf(above === HIGH ? ratio.quantity : 'speed');
      const comparative = sides.map((side) => side.comparative).join(' or ');
      const guess = clause(compared, 'change' in compared ? 'may make' : 'may be', comparative, 'than');
      return `${guess} (${rangeText(outcome, above === SLOW ? LONG : above)})`;
    }
  }
}

/** Words a gain with any text for its factor, such as `N times` for several machines. */
export function gainClause(compared: Compared, quantity: string, factor: string): string {
  return factorClause(compared, factor, sidesOf(quantity)[0]);
}

function sidesOf(quantity: string): [above: Side, below: Side] {
  if (quantity === 'cost') return [SLOW, FAST];
  return SPEEDS.includes(quantity) ? [FAST, SLOW] : [HIGH, LOW];
}

function factorClause(compared: Compared, factor: string, side: Side): string {
  // A change makes something slow, but one of two rivals takes long.
  const own = side === SLOW && !('change' in compared) ? LONG : side;
  return clause(compared, verbOf(compared, own), `${factor} as ${own.adjective}`, 'as');
}

function unchangedClause(compared: Change, side: Side): string {
  const speed = compared.of === 'it' ? 'its speed' : `the speed of ${compared.of}`;
  return clause(
    { ...compared, of: side === HIGH ? compared.of : speed },
    `hardly ${inflected('change', compared)}`,
    '',
    '',
  );
}

function verbOf(compared: Compared, side: Side): string {
  if ('change' in compared) return inflected('make', compared);
  if (side === LONG) return inflected('take', compared);
  return compared.isPlural ? 'are' : 'is';
}

function inflected(verb: string, { isPlural }: Compared): string {
  return isPlural ? verb : `${verb}s`;
}

/** @param link - stands before the second rival. */
function clause(compared: Compared, verb: string, degree: string, link: string): string {
  const words =
    'change' in compared
      ? [compared.change, verb, compared.of, degree]
      : [compared.subject, verb, degree, compared.where, link, compared.than];
  return [compared.setting && `${compared.setting},`, ...words].filter(Boolean).join(' ');
}

/** The interval excludes 1, or the estimate is beyond a tie. */
function hasLeaning({ estimate, low, high }: Figure): boolean {
  const excludesOne = (low !== null && low > 1) || (high !== null && high < 1);
  return exceedsTie(factorOf(estimate)) || (excludesOne && shortTimes(factorOf(estimate)) !== shortTimes(1));
}

function rangeText(outcome: Outcome, { adjective }: Side): string {
  const { estimate, low, high } = outcome.ratio;
  const measured = `${shortTimes(estimate)} as ${adjective}`;
  if (outcome.cases.some(({ simulated }) => simulated)) return `${measured}, which is within the model’s error`;
  const byRun = ratiosOfShortSeries(outcome);
  if (byRun.length > 1)
    return `${listed(byRun.map(shortTimes))} as ${adjective} in ${byRun.length} runs, too few to decide`;
  if (low === null || high === null) return `${measured} in too few trials to decide`;
  const ends = [...new Set([low, high].map(shortTimes))];
  return ends.length === 1 ? `${measured}, which is within the noise` : `${ends.join(' to ')} as ${adjective}`;
}
