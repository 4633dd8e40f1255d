/** The labs' own screens in a comparison of machines. Only this part of the project knows what the labs declare. */
import { matchSides, recordsByLab } from '../../../compare/match-cells.ts';
import type { ComparedLab } from '../../../compare/opening.ts';
import type { Side } from '../../../compare/read-sides.ts';
import type { LabComparison } from '../../../compare/schema.ts';
import { phaseShifts } from '../../../compare/suite-phases.ts';
import { listed } from '../../../io/counted.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import { subjectName } from '../../../results/text/subject-name.ts';
import { isFaulty } from '../experiment/failures.ts';
import { fastestSentence } from './fastest-rows.ts';
import { joinedFindings } from './joined-findings.ts';
import { joinGrids, machineCount } from './joined-grid.ts';
import { joinedTable } from './joined-table.ts';
import { type MachineScreen, machineScreen } from './machine-screen.ts';

/** Returns the labs that have a table with values of two or more machines. */
export async function comparedLabs(sides: readonly Side[], comparison: LabComparison): Promise<ComparedLab[]> {
  if (comparison.isSameMachine) return [];
  const matches = matchSides(sides, false);
  const shifts = phaseShifts(sides);
  const compared: ComparedLab[] = [];
  for (const lab of new Set([...comparison.labs, ...comparison.outcomes].map(({ lab }) => lab))) {
    const pending = sides.flatMap((side, at) => {
      const runs = recordsByLab(side).get(lab) ?? [];
      // An interrupted run would keep the complete ones from deciding anything.
      const complete = runs.filter((run) => run.complete);
      return runs.length > 0 ? machineScreen(at, complete.length > 0 ? complete : runs) : [];
    });
    const screens = (await Promise.all(pending)).sort(byPrecedence);
    const grids = joinGrids(
      screens,
      matches.filter(({ record }) => record.lab.name === lab),
    );
    if (grids.length === 0 || machineCount(grids[0]) < 2) continue;

    const context = { comparison, shifts, screens };
    const findings = joinedFindings(grids, context);
    const cited = new Set(findings.flatMap(({ columns }) => columns));
    // The rows of a lab without a choice, such as the states of a cache line, are no alternatives.
    const hasStrategies = screens.some(({ overview }) => overview === undefined || overview.choice !== undefined);
    const tables = grids.map((grid) => ({
      ...joinedTable(grid, cited, context),
      conclusion: hasStrategies ? fastestSentence(grid, context) : undefined,
    }));
    const failures = screens.flatMap((screen) => failureSentence(screen, comparison) ?? []);
    compared.push({ lab, tables, findings, failures });
  }
  return compared;
}

function failureSentence({ found, side }: MachineScreen, { sides }: LabComparison): string | undefined {
  const failed = new Set(found.record.cells.filter(isFaulty).map(({ subject }) => subjectName(subject)));
  return failed.size > 0 ? `${listed([...failed])} failed on ${sides[side].title}.` : undefined;
}

/** The smallest machine leads, because the others may have its thread counts too. Then real and newer runs do. */
function byPrecedence({ found: a }: MachineScreen, { found: b }: MachineScreen): number {
  const bySimulation = Number(isSimulated(a.record)) - Number(isSimulated(b.record));
  return a.cpus - b.cpus || bySimulation || b.record.startedAt.localeCompare(a.record.startedAt);
}
