/** Names workloads by what their threads did. */
import { counted } from '../../io/counted.ts';
import { requestedNode } from '../../results/caveats/placement-doubts.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { hasUnit, isCount, paramText } from '../../results/text/param-text.ts';
import { bracketed, partsOf } from '../../results/text/row-label.ts';
import { workloadPhrases } from '../../results/text/workload-text.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import type { Workload } from '../../results/values/workloads.ts';

export interface WorkloadNames {
  /** What all the workloads have in common, which their names leave out. */
  readonly shared: readonly string[];
  /** They differ within a backend. */
  readonly names: readonly string[];
}

/** A benchmark loop that has more than this share of the workloads goes without saying. */
const MIN_USUAL_SHARE = 2 / 3;

export function workloadNames(record: LabResult, workloads: readonly Workload[]): WorkloadNames {
  const loops = workloads.map(loopOf);
  const isUsual = (loop: string): boolean =>
    loops.filter((other) => other === loop).length > MIN_USUAL_SHARE * loops.length;
  let phrases = workloads.map((workload, at) => [
    ...(isUsual(loops[at]) ? [] : [loops[at]]),
    ...commonTo(cellsIn(workload).map((cell) => threadsText(cell, record))),
    ...workText(cellsIn(workload)),
  ]);

  // Namesakes get the most readable difference. A parameter without a unit may only number a variant, so it comes last.
  for (const traitsOf of [settingsOf, sweptValuesOf, sectionTitleOf, allParamsOf])
    phrases = distinguish(workloads, phrases, traitsOf);
  const shared = commonTo(phrases);
  const names = phrases.map((own) => own.filter((phrase) => !shared.includes(phrase)).join(', '));
  return names.includes('') ? { shared: [], names: phrases.map((own) => own.join(', ')) } : { shared, names };
}

/** Adds to each workload's phrases the traits in which it differs from its namesakes. */
function distinguish(
  workloads: readonly Workload[],
  phrases: readonly string[][],
  traitsOf: (workload: Workload) => string[],
): string[][] {
  const keys = workloads.map((workload, at) => `${cellsIn(workload)[0].backend} ${phrases[at]}`);
  return workloads.map((workload, at) => {
    const ofNamesakes = commonTo(workloads.filter((_, other) => keys[other] === keys[at]).map(traitsOf));
    return [...phrases[at], ...traitsOf(workload).filter((trait) => !ofNamesakes.includes(trait))];
  });
}

function cellsIn({ cases }: Workload): Cell[] {
  return cases.map(({ cell }) => cell);
}

function commonTo(lists: readonly (readonly string[])[]): string[] {
  return lists[0].filter((phrase) => lists.every((list) => list.includes(phrase)));
}

/** The functions of a user's scenario share a loop, and have a section each. */
function loopOf({ cases: [{ cell, section }] }: Workload): string {
  return cell.functions ? section.title : section.scenario;
}

function threadsText(cell: Cell, record: LabResult): string[] {
  if (cell.simulatedNetwork) return [];
  const threads = counted(threadsOf(cell), 'thread');
  const cpus = cpusOf(cell, record);
  return [cell.threads > cpus ? `${threads} on ${counted(cpus, 'CPU')}` : threads];
}

/** A lab's own label says more than the parameters, which may only number its variants. */
function workText(cells: readonly Cell[]): string[] {
  const labels = commonTo(cells.map((cell) => partsOf(bracketed(cell))[1]));
  return labels.length > 0 ? labels : workloadPhrases(cells, []);
}

function paramTexts(workload: Workload, isShown: (name: string) => boolean): string[] {
  const texts = cellsIn(workload).map(({ params }) =>
    Object.entries(params).flatMap(([name, value]) => (isShown(name) ? paramText(name, value) : [])),
  );
  return commonTo(texts);
}

function sweptValuesOf(workload: Workload): string[] {
  const { x, y } = workload.cases[0].section;
  return paramTexts(workload, (name) => name !== 'threads' && (name === x || name === y));
}

function sectionTitleOf({ cases }: Workload): string[] {
  return [`“${cases[0].section.title}”`];
}

function allParamsOf(workload: Workload): string[] {
  return paramTexts(workload, () => true);
}

/** Returns the parameters that explain themselves, and the placement. */
function settingsOf(workload: Workload): string[] {
  const settings = cellsIn(workload).map((cell) => {
    const { policy, split } = cell.placement;
    const node = requestedNode(cell);
    return [
      policy === 'none' ? 'unpinned' : `placement ${policy}`,
      ...(split ? ['two sockets'] : []),
      ...(typeof node === 'number' ? [`memory on node ${node}`] : []),
    ];
  });
  return [...paramTexts(workload, (name) => hasUnit(name) || isCount(name)), ...commonTo(settings)];
}
