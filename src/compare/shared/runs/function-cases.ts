/** Runs of a user's scenarios as comparisons take them: a case for each function, and no empty control. */

import { isControl } from '../../../results/caveats/ranking-rule.ts';
import type { Cell, LabResult } from '../../../results/format/schema.ts';
import {
  type FunctionGroup,
  type FunctionView,
  functionViews,
  groupsIn,
  SCENARIO_LAB,
} from '../../../results/values/function-views.ts';
import { labKeyAmong } from './lab-label.ts';
import type { Side } from './read-sides.ts';

/** Files before 1.10 do not say which thread ran which function. */
const UNKNOWN_FUNCTION = [{ name: '', index: 0 }];

export function withFunctionCases(sides: readonly Side[]): Side[] {
  const records = sides.map(({ runs }) => runs.map(({ record }) => record));
  const [split, keyOf] = [functionSplitter(records.flat()), labKeyAmong(records)];
  return sides.map((side) => ({
    ...side,
    runs: side.runs.map((run) => ({ ...run, record: asLab(keyOf(run.record), split(run.record)) })),
  }));
}

/** The cases of two labs of scenarios may have equal names, and must not match. */
function asLab(name: string, record: LabResult): LabResult {
  if (name === record.lab.name) return record;
  const cells = record.cells.map((cell) => ({ ...cell, scenario: `${name}/${cell.scenario}` }));
  return { ...record, lab: { ...record.lab, name }, cells };
}

/** Returns a function that splits each of these runs alike. An older file takes a row's functions from a newer one. */
export function functionSplitter(records: readonly LabResult[]): (record: LabResult) => LabResult {
  const described = records.flatMap(({ cells }) => cells.filter(({ functions }) => functions));
  const known = new Map(described.map(({ subject, functions }) => [subject, functions]));
  const groups = groupsIn(records);
  return (record) => {
    if (record.lab.name !== SCENARIO_LAB) return record;
    const cells = record.cells
      .filter((cell) => !isControl(cell, record))
      .map((cell) => ({ functions: known.get(cell.subject) ?? UNKNOWN_FUNCTION, ...cell }));
    const views = functionViews({ ...record, cells }, groups).map((view) => renamed(view, groups[0]));
    const sections = views.flatMap((view) => view.sections);
    return { ...record, cells: views.flatMap((view) => view.cells), sections };
  };
}

/** Returns the id that the result file has for a case or a section of any function. */
export function storedId(id: string): string {
  return id.replace(/\/function-\d+$/, '');
}

/** The leading function keeps the stored ids. Each other one becomes a scenario of its own, so that it matches only itself. */
function renamed({ group, record }: FunctionView, leading: FunctionGroup): Pick<LabResult, 'cells' | 'sections'> {
  const own = (id: string): string => (group === leading ? id : `${id}/function-${group.position}`);
  const cells = record.cells.map((cell): Cell => ({ ...cell, id: own(cell.id), scenario: own(cell.scenario) }));
  const sections = record.sections.map(({ plan, ...section }) => {
    const cases = Object.entries(plan.cases).map(([id, planned]) => [own(id), planned]);
    return {
      ...section,
      id: own(section.id),
      cells: section.cells.map(own),
      plan: { ...plan, cases: Object.fromEntries(cases) },
    };
  });
  return { cells, sections };
}
