/** The labs' own screens in a comparison of machines. */

import { setImmediate } from 'node:timers/promises';
import { listed } from '../../../io/counted.ts';
import { isFaulty } from '../../../lab/conclude/experiment/failures.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import { subjectName } from '../../../results/text/subject-name.ts';
import type { ShownTable } from '../../../results/values/shown-table.ts';
import type { Machine } from '../../collect/collection.ts';
import { matchMachines, recordsByLab } from '../../shared/cases/match-cells.ts';
import { byStart } from '../../shared/runs/by-start.ts';
import { findMovedLabs } from '../../shared/runs/common-distance.ts';
import { labLabel } from '../../shared/runs/lab-label.ts';
import type { Side } from '../../shared/runs/read-sides.ts';
import type { LabComparison } from '../../shared/schema.ts';
import { referenceSideOf, type SpeedTable } from '../../shared/tables/speed-table.ts';
import { type ComparedFinding, factorTable, findingSummary } from '../findings.ts';
import type { ShownStrategy } from '../strategy-table.ts';
import { winnerSentences } from '../strategy-words.ts';
import { bestStrategies } from './best-strategies.ts';
import { joinedFindings } from './joined-findings.ts';
import { joinGrids, machineCount } from './joined-grid.ts';
import { joinedTable, type MachineValues, shadedValues } from './joined-table.ts';
import { findCurves, type MachineCurves } from './machine-curves.ts';
import { type MachineScreen, machineScreen } from './machine-screen.ts';

/** A lab's own screen, with a column for each machine. */
export interface ComparedLab {
  readonly lab: string;
  readonly tables: readonly SpeedTable[];
  readonly workloads: readonly ShownStrategy[];
  /** Set if its first table is a curve by thread count on two or more machines. */
  readonly curves: MachineCurves | undefined;
  /** Its first table on each side, if the lab shades it. */
  readonly shaded: readonly (MachineValues | undefined)[];
  readonly findings: readonly ComparedFinding[];
  /** A sentence for each machine on which an algorithm failed. */
  readonly failures: readonly string[];
}

/** Returns the labs that have a table with values of two or more machines. */
export async function comparedLabs(sides: readonly Side[], comparison: LabComparison): Promise<ComparedLab[]> {
  const matches = matchMachines(sides);
  const movedLabs = findMovedLabs(sides);
  const titles = comparison.sides.map(({ title }) => title);
  const compared: ComparedLab[] = [];
  const labs = new Set([...comparison.labs, ...comparison.outcomes].map(({ lab }) => lab));
  for (const lab of labs) {
    const pending = sides.flatMap((side, at) => {
      const runs = recordsByLab(side).get(lab) ?? [];
      return runs.length > 0 ? machineScreen(at, runs) : [];
    });
    const screens = (await Promise.all(pending)).sort(byPrecedence);
    const ownMatches = matches.filter(({ record }) => record.lab.name === lab);
    const grids = joinGrids(screens, ownMatches);
    if (grids.length === 0 || machineCount(grids[0]) < 2) continue;

    const context = { comparison, movedLabs, screens, titles, floor: comparison.noiseFloor.ratio };
    const findings = joinedFindings(grids, context);
    const cited = new Set(findings.flatMap(({ columns }) => columns));
    const workloads = bestStrategies(grids, context);
    // The table of a single lab is the main table, so it chooses the reference machine.
    const isOnlyLab = labs.size === 1;
    const leads = isOnlyLab ? joinedTable(grids[0], cited, context).rows.flatMap(({ lead }) => lead ?? []) : [];
    const relativeTo =
      leads.length > 0 ? comparison.sides[referenceSideOf(leads, comparison.sides)].name : comparison.relativeTo;
    const tables = grids.map((grid) =>
      joinedTable(grid, cited, { ...context, comparison: { ...comparison, relativeTo } }),
    );
    const shaded = grids[0].spec.shaded ? sides.map((_, side) => shadedValues(grids[0], screens, side)) : [];
    const failures = screens.flatMap((screen) => failureSentence(screen, comparison) ?? []);
    const curves = findCurves(grids[0], tables[0], context);
    compared.push({ lab, tables, curves, workloads, shaded, findings, failures });
  }
  return compared;
}

interface CollectedLab {
  readonly sentences: readonly string[];
  /** The best strategy differs between the machines, and the first sentence says so. */
  readonly hasChange: boolean;
  /** Each machine's factor in the lab's main finding. */
  readonly factors: ShownTable | undefined;
}

export type CollectedLabs = Map<string, CollectedLab>;

/** Returns the same findings and winners for a collection, by lab. */
export async function collectedFindings(machines: readonly Machine[], signal: AbortSignal): Promise<CollectedLabs> {
  const byLab: CollectedLabs = new Map();
  for (const lab of new Set(machines.flatMap(({ traits }) => [...traits.keys()]))) {
    const [screens, titles]: [MachineScreen[], string[]] = [[], []];
    for (const { name, records } of machines) {
      await setImmediate(undefined, { signal }); // lets Ctrl-C through
      const runs = records.filter((record) => labLabel(record) === lab);
      if (runs.length === 0) continue;
      screens.push(await machineScreen(screens.length, runs));
      titles.push(name);
    }
    const grids = joinGrids(screens.sort(byPrecedence), []);
    if (grids.length === 0 || machineCount(grids[0]) < 2) continue;
    const context = { screens, titles, movedLabs: [], floor: 0 };
    const workloads = bestStrategies(grids, context);
    const changed = workloads.filter(({ verdict }) => verdict === 'differs');
    const others = workloads.filter((own) => !changed.includes(own));
    const joined = joinedFindings(grids, context);
    const findings = joined.map((finding) => findingSummary(finding, titles));
    const sentences = [...winnerSentences(changed, titles), ...findings, ...winnerSentences(others, titles)];
    const factors = joined.length > 0 ? factorTable(joined[0], titles) : undefined;
    byLab.set(lab, { sentences: sentences.filter(Boolean), hasChange: changed.length > 0, factors });
  }
  return byLab;
}

function failureSentence({ found, side }: MachineScreen, { sides }: LabComparison): string | undefined {
  const failed = new Set(found.record.cells.filter(isFaulty).map(({ subject }) => subjectName(subject)));
  return failed.size > 0 ? `${listed([...failed])} failed on ${sides[side].title}.` : undefined;
}

/** The smallest machine leads, because the others may have its thread counts too. Then real and newer runs do. */
function byPrecedence({ found: a }: MachineScreen, { found: b }: MachineScreen): number {
  const bySimulation = Number(isSimulated(a.record)) - Number(isSimulated(b.record));
  return a.cpus - b.cpus || bySimulation || byStart(b.record, a.record);
}
