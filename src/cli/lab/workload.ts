/** `--param`, `--section` and `--capacity`, checked against the lab; and the list that `--list` prints. */
import { requirePowerOfTwo } from '../../arena.ts';
import { listed } from '../../io/counted.ts';
import { table } from '../../io/table.ts';
import type { Registry } from '../../kernel/registry.ts';
import { DEFAULT_CAPACITY } from '../../lab/plan/choice.ts';
import { withOwn } from '../../lab/plan/own-registry.ts';
import type { LabSpec, SectionSpec } from '../../lab/spec.ts';
import {
  type Parameter,
  parametersOf,
  sectionsForWorkload,
  subjectsOf,
  subjectsWith,
  threadParams,
} from '../../lab/workload/parameters.ts';
import { sweptNames, type Values } from '../../lab/workload/values.ts';
import type { Workload } from '../../lab/workload/workload-lab.ts';
import { type Arguments, knownName } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { splitParams, valuesOf } from './param-values.ts';
import { sectionList } from './section-names.ts';

/** `--capacity` with several values sweeps this parameter. */
const CAPACITY = 'capacitySlots';
const MAX_SWEPT = 2;
/** Checked before planning, which itself takes minutes and gigabytes for a million cases. */
const MAX_COMBINATIONS = 2048;
const MAX_CASES = 50_000;

/** Those of `--capacity`. @throws UsageError */
export function capacitiesOf(args: Arguments): number[] {
  const text = args.text('capacity');
  if (text === undefined) return [DEFAULT_CAPACITY];
  const flag = { name: '--capacity', what: '', default: DEFAULT_CAPACITY, min: 0, max: 2 ** 31 - 1 };
  return requireCapacities(flag.name, valuesOf(flag, text.split(',')));
}

function requireCapacities(name: string, values: number[]): number[] {
  try {
    for (const value of values) requirePowerOfTwo(name, value, 2, 2 ** 22);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
  return values;
}

/** Absent: the lab runs as it is declared. @param threads - of `--threads`. @param subjects - of `--subjects`. @throws UsageError */
export function readWorkload(
  lab: LabSpec,
  found: Registry,
  args: Arguments,
  threads: readonly number[] | null,
  subjects: readonly string[] | null,
): Workload | undefined {
  const registry = withOwn(lab, found);
  const named = args.text('section');
  const asked = named === undefined ? undefined : sectionList(lab, named);
  // A user's scenarios have their values already, and always need their control.
  if (lab.values) return undefined;
  const texts = paramTexts(lab, registry, args);
  if (texts.size === 0) return asked && { sections: asked, values: new Map() };
  const sections = sectionsWith(texts, lab, registry, asked, subjects);
  const parameters = sections.map((section) => parametersOf(section, registry, subjects));
  if (threads !== null && !texts.has('threads') && parameters.every((own) => own.has('threads')))
    texts.set('threads', threads.map(String));
  const values = new Map<string, number[]>();
  for (const own of parameters)
    for (const [name, list] of texts) values.set(name, valuesOf(own.get(name) as Parameter, list));
  requireCapacities(CAPACITY, values.get(CAPACITY) ?? []);
  if (
    threads !== null &&
    threads.length > 1 &&
    sections.every((section) => dividesThreads(lab, section, registry, values))
  )
    values.set('threads', [...threads]);
  requireFewSwept(values);
  return { sections: sections.map(({ id }) => id), values };
}

/** @param scenarios - how many of a user's scenarios get each combination. @throws UsageError */
export function requireFewSwept(values: Values, scenarios: number = 1): void {
  const swept = sweptNames(values);
  if (swept.length > MAX_SWEPT)
    throw new UsageError(`At most two parameters can be swept at once, but ${swept.join(', ')} have several values.`);
  const combinations = [...values.values()].reduce((product, { length }) => product * length, 1);
  if (combinations > MAX_COMBINATIONS)
    throw new UsageError(
      `This sweep has ${combinations} combinations of ${swept.join(' and ')}, and the limit is ${MAX_COMBINATIONS}. A range such as 100-1000 has every whole number: write 100..1000, which doubles.`,
    );
  if (combinations * scenarios > MAX_CASES)
    throw new UsageError(
      `This sweep has ${combinations * scenarios} cases, and the limit is ${MAX_CASES}. Sweep fewer values, or choose scenarios with --subjects.`,
    );
}

/** Whether the section can sweep `--threads` beside these values, by dividing each count among its roles. */
function dividesThreads(lab: LabSpec, section: SectionSpec, registry: Registry, values: Values): boolean {
  const names = threadParams(registry.scenario(section.kind, section.scenario).spec);
  const isFree = (name: string): boolean => !values.has(name) && section.workload?.typical?.[name] === undefined;
  const followsThreads =
    section.x === 'threads' || (names.length > 1 && names.every((name) => lab.sizedToMachine?.includes(name)));
  return followsThreads && names.every(isFree) && sweptNames(values).length < MAX_SWEPT;
}

export function parameterNames(lab: LabSpec, registry: Registry): string[] {
  return [...new Set(lab.sections.flatMap((section) => [...parametersOf(section, registry).keys()]))];
}

/** By the lab's spelling of each name. */
function paramTexts(lab: LabSpec, registry: Registry, args: Arguments): Map<string, string[]> {
  const given = args.text('param');
  const typed = given === undefined ? new Map<string, string[]>() : splitParams(given);
  const capacities = capacitiesOf(args);
  if (capacities.length > 1) typed.set(CAPACITY, [...(typed.get(CAPACITY) ?? []), ...capacities.map(String)]);
  if (typed.size === 0) return typed;
  const names = parameterNames(lab, registry);
  if (names.length === 0) throw new UsageError(`The lab ${lab.name} has no parameters.`);
  return new Map([...typed].map(([name, list]) => [knownName(`parameter of ${lab.name}`, name, names), list]));
}

/** Those that were asked for, or else the first that has all the parameters and the most of `subjects`. */
export function sectionsWith(
  texts: ReadonlyMap<string, readonly string[]>,
  lab: LabSpec,
  registry: Registry,
  asked: readonly string[] | undefined,
  subjects: readonly string[] | null,
): SectionSpec[] {
  const names = [...texts.keys()];
  const lacking = (section: SectionSpec): string[] =>
    names.filter((name) => !parametersOf(section, registry, asked && subjects).has(name));
  const hint = 'To see the parameters of each section, use --list instead of --param.';
  if (asked === undefined) {
    const complete = sectionsForWorkload(lab).filter((section) => lacking(section).length === 0);
    const preference = ({ workload, x, y }: SectionSpec): number => {
      if (workload?.isPreferred) return workload.isPreferred(texts) ? 1 : -1;
      return workload ? Number(names.some((name) => name === x || name === y)) : -1;
    };
    const taken = (section: SectionSpec): number =>
      subjectsWith(subjects ?? [], section, registry, true).filter(({ name }) => subjects?.includes(name)).length;
    const [first] = complete.sort((a, b) => taken(b) - taken(a) || preference(b) - preference(a));
    if (first === undefined) throw new UsageError(`No section has all of ${names.join(', ')}. ${hint}`);
    return [first];
  }
  const sections = lab.sections.filter(({ id }) => asked.includes(id));
  const wrong = sections.find((section) => lacking(section).length > 0);
  if (wrong) throw new UsageError(`The section ${wrong.id} has no parameter ${lacking(wrong).join(', ')}. ${hint}`);
  return sections;
}

/**
 * The sections of each scenario with its parameters; the tunables of algorithms last.
 *
 * @param casesOf - returns the rows that say what a section measures.
 */
export function printParameters(
  output: Output,
  lab: LabSpec,
  found: Registry,
  casesOf: (id: string) => string[][],
): void {
  const registry = withOwn(lab, found);
  const print = (rows: readonly (readonly string[])[]): void => {
    for (const line of table(rows, { columns: output.columns, indent: 2, wrapLast: true })) output.line(line);
    output.line();
  };
  if (lab.values) {
    const params = [...lab.values].map(([name, list]) => ['--param', `${name}=${list.join()}`]);
    print([['--subjects', lab.experiment?.added.join() ?? ''], ...params]);
    return;
  }
  for (const sections of Map.groupBy(
    sectionsForWorkload(lab),
    ({ kind, scenario }) => `${kind} ${scenario}`,
  ).values()) {
    for (const { id, title } of sections) {
      paragraph(output, `--section ${id}: ${title}`, 'bold');
      print(casesOf(id));
    }
    paragraph(output, `Parameters of ${listed(sections.map(({ id }) => id))}`, 'bold');
    print(
      [...parametersOf(sections[0], registry).values()]
        .filter(({ subjects, isDerived }) => !subjects && !isDerived)
        .map((parameter) => parameterRow(sections[0], parameter)),
    );
  }
  const tunables = tunableRows(lab, registry);
  if (tunables.length > 0) {
    paragraph(output, 'Tunables of algorithms', 'bold');
    print(tunables);
  }
  paragraph(
    output,
    'The values are defaults, which a section’s own cases may replace. Without --section, --param measures the first section above that has all the named parameters, or a later one that sweeps one of them.',
  );
}

export function parameterRow({ workload }: SectionSpec, { name, default: usual, what }: Parameter): string[] {
  return [`${name}=${workload?.typical?.[name] ?? usual}`, what];
}

/** Algorithms share a row only if their tunable has the same default, meaning and range. */
function tunableRows({ sections }: LabSpec, registry: Registry): string[][] {
  const subjects = new Set(sections.flatMap((section) => subjectsOf(section, registry)));
  const all = [...subjects].flatMap(({ name: subject, tunables = {} }) =>
    Object.entries(tunables).map(([name, { default: usual, what, min, max }]) => ({
      subject,
      setting: `${name}=${usual}`,
      meaning: `${what}; ${min} to ${max}`,
    })),
  );
  return [...Map.groupBy(all, ({ setting, meaning }) => `${setting} ${meaning}`).values()].map((same) => [
    same[0].setting,
    `${same[0].meaning} (${same.map(({ subject }) => subject).join(', ')})`,
  ]);
}
