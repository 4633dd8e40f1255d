/** The findings of a lab on each machine. As on the lab's own screen, each is a ratio of two values in its tables. */

import { Findings, rowWithId } from '../../../lab/conclude/findings.ts';
import { canAdvise } from '../../../lab/conclude/interrupted.ts';
import type { FindingSpec, QuestionSpec } from '../../../lab/conclude/overview.ts';
import { effectOf, expectedSentence, pairOf, ratioOf } from '../../../lab/conclude/overview-findings.ts';
import type { Placed } from '../../../lab/conclude/overview-select.ts';
import { isPlainSpeed } from '../../../lab/conclude/overview-values.ts';
import { COST } from '../../../lab/conclude/quantities.ts';
import { hasWideInterval } from '../../../results/caveats/noisy-value.ts';
import type { Figure } from '../../../results/format/schema.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { differenceIn } from '../../shared/cases/key-rows.ts';
import { isInMovedLab } from '../../shared/runs/common-distance.ts';
import { storedId } from '../../shared/runs/function-cases.ts';
import type { ComparedFinding, Factor } from '../findings.ts';
import { columnIdentity, type JoinedColumn, type JoinedGrid, sweptParam } from './joined-grid.ts';
import { type Machines, runsOf } from './joined-table.ts';
import { competes, type MachineScreen } from './machine-screen.ts';

/** It stands for each machine's factor in a finding's sentence. */
const ANY_FACTOR = 'N times';

type Pair = readonly [of: Placed, than: Placed];

/** Where a value stands in the joined tables. */
interface Position {
  readonly grid: JoinedGrid;
  readonly row: string;
  readonly column: JoinedColumn;
}

interface Claim {
  /** Absent for a finding about a user's rows or parameters. */
  readonly spec: FindingSpec | QuestionSpec | undefined;
  readonly of: Position;
  /** It equals `of` if that value is the ratio. */
  readonly than: Position;
  /** If the two values have one thread count where the finding was stated, they need one on every machine. */
  readonly hasOneCount: boolean;
}

export interface JoinedFinding extends ComparedFinding {
  readonly columns: readonly JoinedColumn[];
}

/** Returns the findings that any machine states. Those that more machines have measured come first. */
export function joinedFindings(grids: readonly JoinedGrid[], context: Machines): JoinedFinding[] {
  const claims: Claim[] = [];
  for (const screen of context.screens.flatMap((own) => own.ofRuns ?? own)) {
    const known = new Set(claims.map(claimKey));
    const added = claimsOf(screen, grids).filter((claim) => !known.has(claimKey(claim)));
    claims.push(...added.map((claim) => atSharedCount(claim, context)));
  }
  const all = claims.flatMap((claim) => findingOf(claim, grids[0], context) ?? []);
  const findings = [...Map.groupBy(all, ({ sentence }) => sentence).values()].map(([first]) => first);
  const machines = ({ factors }: ComparedFinding): number => factors.filter(Boolean).length;
  return findings.sort((a, b) => machines(b) - machines(a));
}

/** Two machines may state one comparison in opposite directions, or at different points of a curve. */
function claimKey(claim: Claim): unknown {
  const isOnCurve = alongCurve(claim).length > 0;
  const values = [claim.of, claim.than].map(({ grid, row, column }) => [grid.spec.name, row, isOnCurve || column.key]);
  return claim.spec ?? values.sort().join();
}

function claimsOf(screen: MachineScreen, joined: readonly JoinedGrid[]): Claim[] {
  const { grids, overview } = screen;
  const declared = (overview?.findings ?? []).flatMap((spec) => {
    const pair = declaredPair(screen, spec);
    return pair ? { spec, pair } : [];
  });
  const positionOf = ({ table, line, column, row }: Placed): Position | undefined => {
    const { key } = columnIdentity({ screen, grid: grids[table] }, column);
    const versions = joined.filter(({ spec }) => spec.name === grids[table].spec.name);
    const named = versions.find(({ columns }) => columns.some((own) => own.key === key)) ?? versions.at(0);
    const grid = named ?? joined.find(({ spec }) => spec.replaces?.includes(grids[table].spec));
    const own = grid?.columns.findLast((other) =>
      named ? other.key === key : other.entries.get(screen)?.some((entry) => entry?.row.cell.id === row.cell.id),
    );
    return grid && own && { grid, row: grids[table].rows[line].name, column: own };
  };
  return screen.findings.flatMap(({ figure, table }) => {
    const ids = new Set(figure.cells);
    const alike = declared.filter(({ pair }) => ids.symmetricDifference(new Set(pair.map(caseId))).size === 0);
    const match = alike.find(({ pair }) => caseId(pair[0]) === figure.cells[0]) ?? alike.at(0);
    const pair = match?.pair ?? undeclaredPair(screen, figure, table);
    const [of, than] = pair.map(positionOf);
    return of && than ? { spec: match?.spec, of, than, hasOneCount: hasOneCount(pair) } : [];
  });
}

function declaredPair({ found, grids }: MachineScreen, spec: Claim['spec']): Pair | undefined {
  return spec && spec.lacks?.(found) === undefined ? pairOf(found, grids, spec) : undefined;
}

function hasOneCount(entries: readonly Placed[]): boolean {
  return new Set(entries.map(({ row }) => row.cell.threads)).size === 1;
}

function caseId({ row }: Placed): string {
  return row.cell.id;
}

/** Returns the two speeds of a stored ratio, the faster one first. */
function undeclaredPair({ grids }: MachineScreen, figure: Figure, table: number): Placed[] {
  const entries = (grids[table]?.rows ?? []).flatMap(({ name, entries: own }, line) =>
    own.flatMap((entry, column) => (entry && isPlainSpeed(entry.part) ? { ...entry, name, table, column, line } : [])),
  );
  const pair = figure.cells.flatMap((id) => entries.find((entry) => storedId(caseId(entry)) === id) ?? []);
  return figure.unit === 'x' ? pair.sort((a, b) => Number(a.row.perOpNs) - Number(b.row.perOpNs)) : [];
}

/** Returns the claim at each thread count at which threads contend, the highest first; nothing unless it is on a curve. */
function alongCurve(claim: Claim): Claim[] {
  const { of, than } = claim;
  const isParallel = ({ threads = 1 }: JoinedColumn): boolean => threads > 1;
  if (of.column !== than.column || !isParallel(of.column)) return [];
  const columns = of.grid.columns.filter(isParallel).toReversed();
  return columns.map((column) => ({ ...claim, of: { ...of, column }, than: { ...than, column } }));
}

/** Returns the claim at the largest thread count that all machines have, unless the lab makes it only of more threads. */
function atSharedCount(claim: Claim, { screens }: Machines): Claim {
  const [of, than] = [claim.of, claim.than].map((own) => ({ ...own, column: own.column.shared ?? own.column }));
  // The selector of a step picks the machine's own end of the curve.
  const where = typeof claim.spec?.of === 'object' && !isStep(claim) ? claim.spec.of.where : undefined;
  const isShared = (candidate: Claim): boolean =>
    screens.every((screen) => {
      const pair = pairOn(screen, candidate);
      return pair !== undefined && (where?.(pair[0].row, screen.found) ?? true);
    });
  return [{ ...claim, of, than }, ...alongCurve(claim), ...shorterSteps(claim)].find(isShared) ?? claim;
}

/** Returns whether the claim compares two thread counts of one row. */
function isStep({ of, than }: Claim): boolean {
  return (
    of.row === than.row && of.column !== than.column && [of, than].every(({ column }) => column.threads !== undefined)
  );
}

/** Returns the steps that begin where this one does, but end at fewer threads, the longest first. */
function shorterSteps(claim: Claim): Claim[] {
  if (!isStep(claim)) return [];
  const { of, than } = claim;
  const isBetween = ({ threads = 0 }: JoinedColumn): boolean =>
    threads > Number(than.column.threads) && threads < Number(of.column.threads);
  return of.grid.columns
    .filter(isBetween)
    .toReversed()
    .map((column) => ({ ...claim, of: { ...of, column } }));
}

function pairOn(screen: MachineScreen, claim: Claim): Pair | undefined {
  const [of, than] = [claim.of, claim.than].map(({ grid, row, column }): Placed | undefined => {
    const line = grid.rows.indexOf(row);
    const entry = column.entries.get(screen)?.[line];
    const isUsable = entry && competes(screen, entry);
    return isUsable ? { ...entry, name: row, table: 0, column: grid.columns.indexOf(column), line } : undefined;
  });
  if (of === undefined || than === undefined) return undefined;
  if (!isRatioValue(claim)) return claim.hasOneCount && !hasOneCount([of, than]) ? undefined : [of, than];
  return of.than && [of, { ...of, row: of.than, name: of.than.label, figure: undefined }];
}

function isRatioValue({ spec }: Claim): boolean {
  return spec !== undefined && spec.than === undefined;
}

function findingOf(claim: Claim, first: JoinedGrid, context: Machines): JoinedFinding | undefined {
  // A speedup describes the whole machine.
  const candidates = isRatioValue(claim) ? [...alongCurve(claim), claim] : [claim, ...alongCurve(claim)];
  const measured = context.screens.flatMap((screen) => {
    const own = candidates.find((candidate) => pairOn(screen, candidate));
    const pair = own ? pairOn(screen, own) : pairOutside(screen, claim);
    const factor = pair && factorOf(screen, pair, claim, context);
    return pair && factor ? { screen, pair, factor, columns: own ? [own.of.column, own.than.column] : [] } : [];
  });
  // A lab's own finding is shown even if only one machine has it.
  if (measured.length < (claim.spec ? 1 : 2)) return undefined;
  // If a parameter changes nothing, noise has picked the two values of its finding.
  const isEffect = claim.spec === undefined && claim.of.row === claim.than.row;
  if (isEffect && measured.every(({ factor }) => ['unclear', 'absent'].includes(factor.verdict))) return undefined;
  const differences = [0, 1].map((at) => differenceIn(measured.flatMap(({ factor }) => factor.cases[at])));
  // A pair from outside the joined table has the same workload, but on a curve perhaps another thread count.
  const isOneColumn = measured.every(({ columns: [own] }) =>
    own ? own === claim.of.column : !claim.of.column.threads,
  );
  // Without a title, a finding is about the first table.
  const table = claim.of.grid === first ? '' : `${claim.of.grid.spec.name}: `;
  const isQuestion = claim.spec !== undefined && 'answer' in claim.spec;
  const withFactor = (factor: string): string => {
    const [own, ...others] = new Set(measured.map(({ screen, pair }) => declaredSentence(claim, screen, pair, factor)));
    if (own !== undefined && others.length === 0) return own;
    return table + genericSentence(claim, measured[0].screen, measured[0].pair, isOneColumn, factor);
  };
  return {
    sentence: withFactor(ANY_FACTOR),
    withFactor,
    isQuestion: isQuestion || claim.spec === undefined,
    differs: differences.find(Boolean),
    factors: context.titles.map((_, side) => measured.find(({ screen }) => screen.side === side)?.factor),
    columns: measured.flatMap(({ columns }) => columns),
  };
}

/** The machine's own screen may show another backend than the joined tables, or name a row by its own thread count. */
function pairOutside(screen: MachineScreen, claim: Claim): Pair | undefined {
  const { spec, of, than } = claim;
  // On another machine, the lab may state such a finding about another row, or about other thread counts.
  if (of.grid.spec.curve && isStep(claim)) return undefined;
  const pair = declaredPair(screen, spec);
  const isWithinRow = of.row === than.row && pair?.[0].line === pair?.[1].line;
  return isWithinRow || (pair?.[0].name === of.row && pair[1].name === than.row) ? pair : undefined;
}

function factorOf(screen: MachineScreen, pair: Pair, { spec }: Claim, { movedLabs }: Machines): Factor | undefined {
  const { found, runs } = screen;
  const figure = ratioOf(found, ...pair, spec?.quantity);
  if (figure === undefined) return undefined;
  // A lab computes two values of one case for the whole series.
  const perRun = runs.length > 1 && figure.cells.length > 1 ? runs : [];
  const figures = perRun.flatMap((record) => {
    const run = new Findings(record, []);
    const [of, than] = figure.cells.map((id) => rowWithId(run, id));
    return than ? run.figure(of, than, {}, spec?.quantity) : [];
  });
  const verdictOn = (ratio: Figure): Factor['verdict'] => {
    const effect = effectOf(found, pair, ratio, spec ?? {});
    const isNoise = effect === 'disturbed' || (effect === 'absent' && hasWideInterval(ratio));
    return isNoise || !canAdvise(found.record, [ratio]) ? 'unclear' : effect;
  };
  // A short series has no narrow interval. It still says what half of its runs decide, if no run decides otherwise.
  const decided = figures.map(verdictOn).filter((verdict) => verdict !== 'unclear');
  const isAgreed = new Set(decided).size === 1 && decided.length >= figures.length / 2;
  const cases = pair.map((entry) => runsOf(screen, entry));
  return {
    estimate: figure.estimate,
    runs: figures.length > 0 ? figures : [figure],
    verdict: isAgreed && verdictOn(figure) === 'unclear' ? decided[0] : verdictOn(figure),
    threads: Math.max(...pair.map(({ row }) => row.cell.threads)),
    backend: pair[0].row.cell.backend,
    isInOtherPhase: cases.some((own) => isInMovedLab(own, movedLabs)),
    cases,
  };
}

function declaredSentence({ spec }: Claim, { found }: MachineScreen, pair: Pair, factor: string): string | undefined {
  const [of, than] = pair.map(({ row, name }) => ({ ...row.cell, name, value: '' }));
  return spec && !('answer' in spec) && !spec.lacks?.(found) ? expectedSentence(spec, factor, of, than) : undefined;
}

/** Names the two values by their rows or columns, where the lab has no sentence that is true of every machine. */
function genericSentence(
  claim: Claim,
  screen: MachineScreen,
  [of, than]: Pair,
  isOneColumn: boolean,
  factor: string,
): string {
  const predicate = claim.spec?.quantity === COST ? `takes ${factor} as long` : `is ${factor} as fast`;
  if (claim.spec?.quantity?.ranks) return `${of.name} has ${factor} the ${claim.of.column.part.name} of ${than.name}`;
  const [head, otherHead] = [claim.of, claim.than].map(({ column }) => column.part.name);
  const { columns } = claim.of.grid;
  if (of.name === than.name && !isRatioValue(claim)) {
    const [own, other] = [of, than].map(({ row }) => row.cell.params);
    const axis = Object.keys(own).find((name) => own[name] !== other[name]);
    if (axis === undefined) return `${of.name}: ${head} ${predicate} as ${otherHead}`;
    return `${of.name} ${predicate} with ${paramText(axis, own[axis])} as with ${paramText(axis, other[axis])}`;
  }
  const swept = sweptParam(claim.of.grid, screen);
  // A row that ignores a swept parameter has its smallest value throughout.
  const values = [of, than].map(({ row }) => sweepValue(row.cell, swept ?? null) ?? 0);
  const point = swept ? paramText(swept, Math.max(...values)) : head;
  return `${of.name} ${predicate} as ${than.name}${isOneColumn && columns.length > 1 && point ? ` (${point})` : ''}`;
}
