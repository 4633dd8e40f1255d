/** The tables that a lab shows for one machine's runs, with the case behind each value. */

import type { AnySubject } from '../../../contract.ts';
import { isFaulty } from '../../../lab/conclude/experiment/failures.ts';
import { focusOf } from '../../../lab/conclude/experiment/focus.ts';
import { orderDeclared, orderForExperiment } from '../../../lab/conclude/finding-order.ts';
import { Findings } from '../../../lab/conclude/findings.ts';
import { mergeRuns } from '../../../lab/conclude/merge-runs.ts';
import type { Entry, OverviewSpec } from '../../../lab/conclude/overview.ts';
import { weighFindings } from '../../../lab/conclude/overview-findings.ts';
import type { Grid } from '../../../lab/conclude/overview-grid.ts';
import { replanned } from '../../../lab/conclude/reconclude.ts';
import { experimentOf } from '../../../lab/plan/experiment.ts';
import { ownSubjectsOf } from '../../../lab/plan/own-registry.ts';
import { isRankable } from '../../../results/caveats/ranking-rule.ts';
import { mayBeDeadCode } from '../../../results/caveats/scenario-warnings.ts';
import type { LabResult, TableFinding } from '../../../results/format/schema.ts';
import { screenFindings } from '../../../results/text/finding-text.ts';
import { withImplausibleFailed } from '../../../results/values/trial-score.ts';
import { MIN_SERIES_RUNS } from '../../../stats/series-ratio.ts';
import { storedGrid } from './stored-grid.ts';

export interface MachineScreen {
  /** The index of its side in the comparison. */
  readonly side: number;
  readonly runs: readonly LabResult[];
  /** All runs as one series. */
  readonly found: Findings;
  readonly grids: readonly Grid[];
  /** Their `table` is an index into `grids`. */
  readonly findings: readonly TableFinding[];
  /** A series that is too short for confidence intervals decides nothing, so the screens of its runs speak for it. */
  readonly ofRuns?: readonly MachineScreen[];
  /** Absent if the lab cannot be planned again, because it measured a user's files. */
  readonly overview?: OverviewSpec;
}

export async function machineScreen(side: number, all: readonly LabResult[]): Promise<MachineScreen> {
  // An interrupted run would keep the complete ones from deciding anything.
  const complete = all.filter((run) => run.complete);
  const runs = (complete.length > 0 ? complete : all).map(withImplausibleFailed);
  const screen = await screenOf(side, runs);
  if (runs.length === 1 || runs.length >= MIN_SERIES_RUNS) return screen;
  return { ...screen, ofRuns: await Promise.all(runs.map((run) => screenOf(side, [run]))) };
}

export function storedSubjects({ subjects }: LabResult): AnySubject[] {
  return subjects.map(({ name, facts }) => ({ ...facts, name }) as AnySubject);
}

async function screenOf(side: number, runs: readonly LabResult[]): Promise<MachineScreen> {
  const record = runs.length > 1 ? mergeRuns(runs) : runs[0];
  const stored = storedSubjects(record);
  const { lab, unchanged, subjects = [] } = (await replanned(record)) ?? {};
  if (lab?.overview === undefined || unchanged === undefined) {
    const found = new Findings(record, stored);
    const { tables } = record.overview;
    const findings = screenFindings(record.overview);
    const byTable = tables.map((table) => storedGrid(table, found, runs));
    const grids = byTable.filter((grid) => grid !== undefined);
    const placed = findings.map((finding) => ({ ...finding, table: grids.indexOf(byTable[finding.table] as Grid) }));
    return { side, runs, found, grids, findings: placed };
  }
  const known = [...subjects, ...ownSubjectsOf(lab)];
  const current = new Findings(unchanged, known);
  const { grids, main, further } = focusOf(current, lab, experimentOf(lab, record.request.choice));
  const declared = weighFindings(current, grids, lab.overview.findings ?? []);
  const { onScreen: findings } =
    main.length > 0 ? orderForExperiment(main, declared, further) : orderDeclared(declared);
  return { side, runs, found: new Findings(record, [...stored, ...known]), grids, findings, overview: lab.overview };
}

/** An algorithm that has failed anywhere on its machine, or may be dead code, is compared with no other. */
export function competes({ found: { record } }: MachineScreen, { row: { cell } }: Entry): boolean {
  const hasFailed = record.cells.some((other) => other.subject === cell.subject && isFaulty(other));
  return isRankable(cell, record) && !hasFailed && !mayBeDeadCode(record, cell.subject);
}
