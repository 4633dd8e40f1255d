/** Compares pool() with postMessage, and Piscina too if it is the best. If a way is missing, the next takes its place. */
import { shortRate } from '../../../src/io/quantity.ts';
import {
  bestRow,
  type CallSpec,
  COST,
  cheapestRow,
  type Figure,
  type Findings,
  listed,
  outcomeClause,
  outcomeOf,
  RATE,
  type SummaryRow,
  statedValue,
  type TakeawaySpec,
} from '../../../src/lab.ts';
import { deliveredPerSecond, isSaturated } from '../../../src/results/caveats/saturation.ts';
import { type Ranking, rankingsIn, wayOf } from './ranking.ts';

interface Clause {
  readonly text: string;
  readonly figures: readonly Figure[];
}

export function overBaseline(section: string): TakeawaySpec<CallSpec> {
  const clausesIn = (found: Findings): Clause[] => rankingsIn(found, section).flatMap((own) => clausesOf(found, own));
  return {
    figures: (found) => clausesIn(found).flatMap(({ figures }) => figures),
    sentence: (_, found) =>
      clausesIn(found)
        .map(({ text }) => text)
        .join('. '),
  };
}

function clausesOf(found: Findings, ranking: Ranking): Clause[] {
  const [baseline, ...others] = ranking.rivals;
  if (others.length === 0) return [aloneClause(found, ranking)];
  const best = bestRow(found, ranking.rivals, ranking.cost);
  const challengers = others.filter((row, at) => at === 0 || row === best);
  const clauses = challengers.flatMap((challenger) => comparisonOf(found, ranking, challenger, baseline));
  const behind = ranking.cases.filter(({ cell }) => isSaturated(cell));
  return behind.length === 0 ? clauses : [...clauses, { text: `At that rate, ${fallBehind(behind)}`, figures: [] }];
}

function comparisonOf(found: Findings, ranking: Ranking, challenger: SummaryRow, baseline: SummaryRow): Clause[] {
  const { cost, condition, inFlight } = ranking;
  const setting = `With ${condition}`;
  if (inFlight !== undefined)
    return found.figure(challenger, baseline).map((ratio) => {
      const outcome = outcomeOf(found.record, ratio);
      const compared = { setting, subject: wayOf(challenger), than: wayOf(baseline) };
      return { text: outcomeClause(outcome, compared), figures: [outcome.figure] };
    });

  const costs = [
    ...(cost === COST ? [] : [{ quantity: cost, subject: 'the total CPU time' }]),
    { quantity: COST, subject: 'the median round trip' },
  ];
  return costs.flatMap(({ quantity, subject }, at) => {
    const pair = [baseline, challenger];
    const [low, high] = cheapestRow(found, pair, quantity) === baseline ? pair : pair.toReversed();
    const rows = { where: `with ${wayOf(high)}`, than: `with ${wayOf(low)}` };
    const lead = at === 0 ? { setting, subject } : { subject: subject.replace('the', 'The') };
    return found.figure(high, low, {}, quantity).map((ratio) => {
      return { text: outcomeClause(outcomeOf(found.record, ratio), { ...lead, ...rows }), figures: [ratio] };
    });
  });
}

/** Fewer than two ways may be ranked. */
function aloneClause(found: Findings, { cases, rivals, condition, inFlight }: Ranking): Clause {
  const row = rivals.at(0);
  const figures = found.figure(row ?? cases[0], undefined, {}, (inFlight ?? 1) > 1 ? RATE : COST);
  const behind = cases.filter(({ cell }) => isSaturated(cell));
  if (behind.length === cases.length) {
    const delivered = shortRate(Math.max(...behind.map(({ cell }) => deliveredPerSecond(cell))));
    return { text: `With ${condition}, ${fallBehind(behind)}; the highest rate was ${delivered}`, figures };
  }
  if (row === undefined) return { text: `With ${condition}, this run has too few usable trials to compare`, figures };
  const value = `${(inFlight ?? 1) > 1 ? 'reaches' : 'has a round trip of'} ${statedValue(figures[0])}`;
  const rest = behind.length > 0 ? `, and ${fallBehind(behind)}` : '';
  return { text: `With ${condition}, ${wayOf(row)} ${value}${rest}`, figures };
}

function fallBehind(rows: readonly SummaryRow[]): string {
  return `${listed(rows.map(wayOf))} ${rows.length === 1 ? 'does' : 'do'} not keep up`;
}
