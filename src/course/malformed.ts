/** Checks the default export of an `exercise.ts`, which may be a teacher's and has passed no type checker. */
import { inspect } from 'node:util';
import type { Exercise, LawChart, Mistake, Rung, Table } from './exercise.ts';

/** A field as its author writes it, its value, what it must be, and whether it is. */
type Rule = readonly [field: string, value: unknown, expected: string, holds: boolean];

/** The first thing that is wrong, as a clause, or `null`. @param folder - its name, such as `3.1-reliable-link`. */
export function malformed(exercise: Exercise | undefined, folder: string): string | null {
  if (typeof exercise !== 'object' || exercise === null || 'stages' in exercise)
    return 'it must end with `export default defineExercise({ … })`';
  for (const [field, value, expected, holds] of rulesOf(exercise, folder))
    if (!holds) return `expected ${expected} as ${field}, found ${inspect(value, { depth: 0, breakLength: 200 })}`;
  return null;
}

/** Each rule may rely on those before it. */
function* rulesOf(exercise: Exercise, folder: string): Generator<Rule> {
  const {
    id,
    title,
    task,
    minutes,
    writes,
    rungs,
    hints,
    mistakes,
    chart,
    tables = [],
    parts = [],
    files = [],
  } = exercise;
  const [prefix, ...rest] = folder.split('-');
  yield ["its folder's name", folder, '<id>-<name>, such as 20.1-quorum,', rest.length > 0];
  yield ['id', id, `'${prefix}', with which its folder's name begins,`, id === prefix];
  yield text('title', title);
  yield text('task', task);
  yield ['minutes', minutes, 'a positive number', Number.isFinite(minutes) && minutes > 0];
  yield ['writes', writes, "'program' or 'subject'", writes === 'program' || writes === 'subject'];
  yield ['hints', hints, 'a list of one or more strings', isListOf(hints, isString)];
  yield ['files', files, 'a list of paths', Array.isArray(files) && files.every(isString)];
  yield ['stages', rungs, 'a list of one or more stages', isListOf(rungs, (rung) => rung instanceof Object)];
  const names = rungs.map(({ name }) => name);
  for (const [at, rung] of rungs.entries()) {
    yield* stageRules(`stages[${at}]`, rung);
    yield [`stages[${at}].name`, rung.name, 'a name that no other stage has', names.indexOf(rung.name) === at];
  }
  yield* partRules(parts, names);
  yield ['mistakes', mistakes, 'a list', Array.isArray(mistakes)];
  for (const [at, mistake] of mistakes.entries()) yield* mistakeRules(`mistakes[${at}]`, mistake, names);
  if (chart !== undefined) yield* chartRules(chart);
  yield ['tables', tables, 'a list', Array.isArray(tables)];
  for (const [at, table] of tables.entries()) yield* tableRules(`tables[${at}]`, table);
}

function* stageRules(field: string, stage: Rung): Generator<Rule> {
  const { name, property, sizes = [1], seeds, budget = {} } = stage;
  yield [field, stage, 'the result of a function such as caseStage', typeof stage.try === 'function'];
  yield text(`${field}.name`, name);
  yield text(`${field}.property`, property);
  yield [`${field}.sizes`, sizes, 'a list of one or more numbers', isListOf(sizes, Number.isFinite)];
  for (const count of seeds === undefined ? [] : [seeds?.default, seeds?.quick, seeds?.thorough])
    yield [`${field}.seeds`, count, 'a positive integer', Number.isInteger(count) && count > 0];
  const hasLimits = budget instanceof Object && Object.values(budget).every(Number.isFinite);
  yield [`${field}.budget`, budget, "limits by name, such as { 'messages per item': 2 },", hasLimits];
}

function* partRules(parts: readonly (readonly string[])[], stages: readonly string[]): Generator<Rule> {
  yield ['parts', parts, 'a list', Array.isArray(parts)];
  const unused = new Set(stages);
  for (const [at, part] of parts.entries()) {
    yield [`parts[${at}]`, part, 'a list of one or more names of stages', isListOf(part, isString)];
    for (const name of part)
      yield [`parts[${at}]`, name, 'the name of a stage that no other part has', unused.delete(name)];
  }
}

function* mistakeRules(field: string, mistake: Mistake, stages: readonly string[]): Generator<Rule> {
  const { name, replace, rung, says } = mistake;
  const isPair = (pair: unknown): boolean => Array.isArray(pair) && pair.length === 2 && pair.every(isString);
  yield text(`${field}.name`, name);
  yield [`${field}.replace`, replace, 'a list of [text, replacement] pairs', isListOf(replace, isPair)];
  yield [`${field}.stage`, rung, `one of '${stages.join("', '")}'`, stages.includes(rung)];
  yield [`${field}.says`, says, 'a string', isString(says)];
}

function* chartRules(chart: LawChart | null): Generator<Rule> {
  const { title, x, y, law, measure } = chart ?? {};
  yield text('chart.title', title);
  yield text('chart.x.label', x?.label);
  yield ['chart.x.values', x?.values, 'a list of one or more numbers', isListOf(x?.values, Number.isFinite)];
  yield text('chart.y.label', y?.label);
  yield text('chart.law.text', law?.text);
  yield ['chart.law.at', law?.at, 'a function', typeof law?.at === 'function'];
  yield ['chart.measure', measure, 'a function', typeof measure === 'function'];
}

function* tableRules(field: string, table: Table | null): Generator<Rule> {
  const { title, head, rows } = table ?? {};
  yield text(`${field}.title`, title);
  yield [`${field}.head`, head, 'a list of one or more strings', isListOf(head, isString)];
  yield [`${field}.rows`, rows, 'a function', typeof rows === 'function'];
}

function text(field: string, value: unknown): Rule {
  return [field, value, 'a non-empty string', isString(value) && value !== ''];
}

function isString(value: unknown): boolean {
  return typeof value === 'string';
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.length > 0 && value.every(isItem);
}
