/** What the result file says about the cases of a section, so that no reader has to infer it. */

import type { SectionPlan } from '../../results/format/schema.ts';
import { fixedParams, rolesOf, threadsOf } from '../../results/values/case-roles.ts';
import type { LabSpec, SectionSpec, Site } from '../spec.ts';
import type { PlannedCell, SectionCells } from './plan-section.ts';
import { siteName } from './spots.ts';

/** Every machine has these policies, so a section that always uses one of them studies no placement. */
const ORDINARY_POLICIES: readonly string[] = ['cores', 'none'];

/** @param cpus - how many the run may use. */
export function planCases(
  lab: LabSpec,
  spec: SectionSpec,
  { cells, sites }: Pick<SectionCells, 'cells' | 'sites'>,
  cpus: number,
): SectionPlan {
  // The points of a map are the same on every machine.
  const sized = lab.sizedToMachine?.filter((name) => spec.y === undefined || (name !== spec.x && name !== spec.y));
  const sizedToMachine = ['threads', ...(sized ?? [])].filter((name) => cells.some(({ params }) => name in params));
  const roles = rolesOf(
    cells.map((cell) => ({
      sweep: sweepOf(cell, spec, sizedToMachine),
      threads: threadsOf(cell),
      cpus: cpusOf(cell) || cpus,
    })),
  );
  const caseOf = ({ subject, params }: PlannedCell, at: number): SectionPlan['cases'][string] => ({
    role: roles[at],
    ...(spec.isIndependent?.(subject.spec, params) && { independent: true }),
  });
  return {
    title: spec.title,
    question: spec.question,
    comparesPlacements: spec.tours === true || (spec.sites !== undefined && !isOrdinary(sites)),
    sizedToMachine,
    calibratedWork: [...new Set(cells.flatMap(workParams))],
    ...(spec.notModelled && { notModelled: spec.notModelled }),
    ...(spec.singleShot && { singleShot: true }),
    cases: Object.fromEntries(cells.map((cell, at) => [cell.id, caseOf(cell, at)])),
  };
}

function workParams({ scenario: { spec } }: PlannedCell): string[] {
  return Object.keys(spec.params).filter((name) => spec.params[name].isWork);
}

function isOrdinary(sites: readonly Site[]): boolean {
  return sites.length === 1 && ORDINARY_POLICIES.includes(sites[0].policy);
}

function sweepOf(cell: PlannedCell, { x = 'threads' }: SectionSpec, sizedToMachine: readonly string[]): string {
  const { scenario, subject, backend, site, params } = cell;
  const swept = x === 'threads' || params[x];
  return JSON.stringify([
    scenario.spec.name,
    subject.spec.name,
    backend,
    siteName(site),
    swept,
    fixedParams(params, sizedToMachine),
  ]);
}

/** 0 if its threads are not pinned. */
function cpusOf({ placement }: PlannedCell): number {
  return new Set(placement.cpus.filter((cpu) => cpu !== null)).size;
}
