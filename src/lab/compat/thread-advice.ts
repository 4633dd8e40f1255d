/** Advice for each column of a table by thread count, for users' labs with a `decide`. The built-in labs declare a `choice`. */
import type { AnySubject } from '../../contract.ts';
import { listed } from '../../io/counted.ts';
import { isControl } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { speedupClause } from '../../results/text/advice-text.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { cellsOf } from '../../results/text/words.ts';
import { contestOf } from '../../results/values/baseline-contest.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings } from '../conclude/findings.ts';
import { canAdvise } from '../conclude/interrupted.ts';
import type { Decision, TableSpec } from '../conclude/overview.ts';
import { countIn, gridsOf } from '../conclude/overview-tables.ts';
import { clearGain, type Filter } from '../conclude/pick.ts';
import { curveOf } from '../conclude/thread-curve.ts';
import { usageOf } from '../conclude/usage.ts';
import { isObject } from '../subject-predicates.ts';

interface ColumnSpec {
  /** Its rows are the candidates, and its columns are thread counts. */
  readonly table: TableSpec;
  /** The default. Of several, the first that a column has. */
  readonly usual: string | readonly string[];
  /** Whether a clear gain is worth leaving the default for a raw algorithm. Absent: a gain beyond a tie is. */
  isWorthwhile?(speedup: number, savedNs: number): boolean;
}

export interface ThreadAdviceSpec<S extends AnySubject = AnySubject> extends ColumnSpec {
  /** What the candidates are: `lock`. */
  readonly noun: string;
  /** What the table measures: `short critical sections`. */
  readonly workload?: string;
  /** What sentences call the default, and other algorithms. */
  readonly usualName?: string;
  readonly names?: Readonly<Record<string, string>>;
  usualCode?(threads: number): string;
  /** What to mind with an alternative, in sentences that name it. */
  riskOf?(subject: S): string | undefined;
}

interface Choice extends Readonly<Record<'chosen' | 'usual' | 'challenger', SummaryRow>> {
  readonly column: number;
  /** The challenger over the default. */
  readonly gain: Figure;
  /** The default over the challenger, if that is clear. */
  readonly lead: Figure | undefined;
}

export interface ThreadAdvice extends Decision {
  /** In the order of the columns; at least one. */
  readonly choices: readonly Choice[];
  readonly keepsDefault: boolean;
  /** The headline and the notes. */
  readonly paragraph: string;
}

/** Returns nothing if no column compares the default with an alternative, or an interrupted run cannot tell. */
export function adviceByThreads<S extends AnySubject>(
  found: Findings,
  spec: ThreadAdviceSpec<S>,
): ThreadAdvice | undefined {
  const choices = choicesOf(found, spec);
  const last = choices.at(-1);
  const gains = choices.map(({ gain }) => gain).reverse();
  if (last === undefined || !canAdvise(found.record, gains)) return undefined;
  const nameOf = (row: SummaryRow, { usual }: Choice): string =>
    (row === usual ? spec.usualName : undefined) ?? spec.names?.[row.cell.subject] ?? row.cell.subject;
  const countsText = (own: readonly Choice[]): string =>
    `${listed(own.map(({ chosen }) => countIn(spec.table, chosen.cell)))} ${spec.table.countedBy ?? 'threads'}`;
  const groups = [...Map.groupBy(choices, (choice) => nameOf(choice.chosen, choice))];
  const uses = groups.map(([name, own]) => `${name} with ${countsText(own)}`).join(', and ');
  const reason = speedupClause(
    last.gain,
    nameOf(last.challenger, last),
    nameOf(last.usual, last),
    cellsOf(found.record),
  );
  const headline = `As the ${spec.noun}${spec.workload ? ` for ${spec.workload}` : ''}, use ${uses}: with ${countsText([last])}, ${reason}`;
  const alternatives = choices.filter(({ chosen, usual }) => chosen !== usual);
  const notes = [...new Set(alternatives.flatMap(({ chosen }) => spec.riskOf?.(found.subject(chosen) as S) ?? []))];
  const { chosen } = last;
  const usualCode = chosen === last.usual ? spec.usualCode?.(chosen.cell.threads) : undefined;
  return {
    headline,
    figures: [...found.figure(chosen), ...gains],
    notes,
    code: usualCode ?? usageOf(found.subject(chosen), chosen.cell) ?? undefined,
    choices,
    keepsDefault: alternatives.length === 0,
    paragraph: [`${headline}.`, ...notes].join(' '),
  };
}

function choicesOf(found: Findings, { table, usual: names, isWorthwhile }: ColumnSpec): Choice[] {
  const { record } = found;
  const { columns = [], rows = [] } = gridsOf(found, [table]).at(0) ?? {};
  const isOurs = (row: SummaryRow): boolean => isObject(found.subject(row));
  return columns.flatMap((_, column) => {
    const candidates = rows
      .flatMap(({ entries }) => entries[column]?.row ?? [])
      .filter(({ cell }) => cell.threads > 1 && !isControl(cell, record))
      .sort((a, b) => Number(a.perOpNs) - Number(b.perOpNs));
    const usual = [names]
      .flat()
      .flatMap((name) => candidates.filter(({ cell }) => cell.subject === name))
      .at(0);
    const contest = usual && contestOf(record, usual, candidates.toSpliced(candidates.indexOf(usual), 1), isOurs);
    if (!usual || !contest) return [];
    const { challenger, gain, winner } = contest;
    const savedNs = Number(usual.perOpNs) - Number(challenger.perOpNs);
    const pays = isOurs(challenger) || (isWorthwhile?.(gain.estimate, savedNs) ?? gain.estimate > MAX_TIE_RATIO);
    const chosen = winner === challenger && pays ? challenger : usual;
    return { column, chosen, usual, challenger, gain, lead: clearGain(found, usual, challenger) };
  });
}

/** The highest range of thread counts in which one alternative is chosen. */
interface Takeover {
  /** With the most threads at which it wins. */
  readonly rival: SummaryRow;
  readonly gain: Figure;
  /** Whether those are the most threads of the curve. */
  readonly isAtEnd: boolean;
  readonly counts: readonly number[];
}

interface TakeoverSpec {
  /** Without `subject`, it selects the rivals too. */
  readonly usual: Filter;
  readonly rivals?: Filter['subjects'];
  readonly pays?: ColumnSpec['isWorthwhile'];
}

export function takeoverOf(found: Findings, { usual, rivals, pays }: TakeoverSpec): Takeover | undefined {
  const { subject: _, ...shared } = usual;
  const end = curveOf(found, usual).at(-1)?.cell;
  if (end === undefined) return undefined;
  const subjects = (subject: AnySubject): boolean => subject.name === end.subject || (rivals?.(subject) ?? true);
  const table = { ...shared, name: '', subjects, backend: end.backend, byThreads: true } as const;
  const choices = choicesOf(found, { table, usual: end.subject, ...(pays && { isWorthwhile: pays }) });
  const last = choices.findLast((choice) => choice.chosen !== choice.usual);
  if (last === undefined) return undefined;
  const { chosen: rival, gain } = last;
  const upToLast = choices.slice(0, choices.indexOf(last) + 1).map(({ chosen }) => chosen.cell);
  const range = upToLast.slice(upToLast.findLastIndex(({ subject }) => subject !== rival.cell.subject) + 1);
  return { rival, gain, counts: range.map(({ threads }) => threads), isAtEnd: rival.cell.threads === end.threads };
}

/** `mcs with 8 to 16 threads: with 16, it is 2.1x as fast as mutex()` */
export function takeoverText(
  { rival, gain, counts }: Takeover,
  than: string,
  name: string = rival.cell.subject,
): string {
  const result = `it is ${statedValue(gain)} as fast as ${than}`;
  if (counts.length === 1) return `${name} with ${counts[0]} threads: ${result}`;
  return `${name} with ${counts[0]} to ${rival.cell.threads} threads: with ${rival.cell.threads}, ${result}`;
}
