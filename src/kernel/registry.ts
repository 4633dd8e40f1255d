import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AnySubject, Kind, Legend, Params, ScenarioSpec } from '../contract.ts';
import { MAX_SOURCE_BYTES } from '../io/limits.ts';
import { PROJECT } from '../io/paths.mjs';
import type { Reason } from '../io/reason.ts';
import { requireSize } from '../io/user-file.ts';
import { acceptIfAnswer } from './accept-answer.ts';
import { completeDescriptor } from './descriptor-defaults.ts';
import { KINDS, type KindRules } from './kinds.ts';
import { legendError } from './legend.ts';
import './loader/hooks.mjs';

export { PROJECT };

/** A file that satisfies its contract. */
export interface Found<Spec> {
  readonly path: string;
  readonly spec: Spec;
  /** Of the code that runs, if that is not the file with its imports. */
  readonly hash?: string;
  /** For a benchmark loop: the hash of a user's code that creates its input. */
  readonly inputHash?: string;
  /** The file that readers are shown, if `path` only calls it. */
  readonly source?: string;
  /** The `threads` of a user's scenario, as a result file stores them. */
  readonly functions?: readonly { readonly name: string; readonly index: number }[];
  /** For a user's scenario: whether `setup` returns shared memory with its first parameters. */
  readonly sharesMemory?: boolean;
  /** For a user's scenario: returns why it cannot be measured truthfully with these parameters, before any is tried. */
  readonly faultIn?: (cases: readonly Params[], signal: AbortSignal) => Promise<RowFaults>;
  /** A likely cause and its remedy, for the message about a thread that hangs. */
  readonly hangHint?: string;
}

export type FoundSubject<S extends AnySubject = AnySubject> = Found<S>;
export type FoundScenario = Found<ScenarioSpec>;

/** A file violates the contract. The message names the file and the fix. */
export class ContractError extends Error {
  override name = 'ContractError';
}

export interface Registry {
  readonly subjects: readonly FoundSubject[];
  readonly scenarios: readonly FoundScenario[];
  ofKind<K extends Kind>(kind: K): FoundSubject<Extract<AnySubject, { kind: K }>>[];
  scenario(kind: Kind, name: string): FoundScenario;
}

/**
 * Load every subject in the kinds' folders and every scenario in their scenario folders. Files whose name begins with
 * `_` are shared pieces; `.wasm.ts`, `.test.ts` and `.d.ts` files are ignored.
 *
 * @param also - additional files or folders with subjects; they may be outside the project.
 * @param variantsOf - the descriptors that stand for a file, if its tunables select one of several algorithms.
 * @throws ContractError for the first invalid file: what was expected, what was found, how to fix it.
 */
export async function discover(
  also: readonly string[] = [],
  variantsOf?: (found: FoundSubject) => readonly AnySubject[] | undefined,
): Promise<Registry> {
  const subjectFolders = new Set(Object.values(KINDS).flatMap((kind) => kind.folders));
  const builtIn = (await Promise.all([...subjectFolders].map((folder) => kernelFiles(join(PROJECT, folder))))).flat();
  const named = (await Promise.all(also.map((path) => namedFiles(resolve(path))))).flat();
  await Promise.all(named.map(acceptIfAnswer));
  const subjectFiles = new Set([...builtIn, ...named]);
  const scenarioFiles = (
    await Promise.all(Object.values(KINDS).map((kind) => kernelFiles(join(PROJECT, kind.scenarios))))
  ).flat();

  const loaded = await Promise.all(
    [...subjectFiles].map((path) => load<AnySubject>(path, checkSubject, !builtIn.includes(path))),
  );
  const subjects = loaded.flatMap((found) => variantsOf?.(found)?.map((spec) => ({ ...found, spec })) ?? found);
  const scenarios = await Promise.all(scenarioFiles.map((path) => load<ScenarioSpec>(path, checkScenario)));
  refuseDuplicates(subjects, (found) => found.spec.name);
  refuseDuplicates(scenarios, (found) => `${found.spec.kind}/${found.spec.name}`);
  subjects.sort(byKindFamilyYear);

  return {
    subjects,
    scenarios,
    ofKind: (kind) => subjects.filter((found) => found.spec.kind === kind) as never,
    scenario(kind, name) {
      const found = scenarios.find((one) => one.spec.kind === kind && one.spec.name === name);
      if (found) return found;
      const known = scenarios.filter((one) => one.spec.kind === kind).map((one) => one.spec.name);
      throw new ContractError(`Expected a scenario of kind ${kind}, found '${name}': use one of ${known.join(', ')}.`);
    },
  };
}

/** Load a subject that `discover` has already checked, possibly in another thread. */
export async function subjectAt(path: string): Promise<FoundSubject> {
  const { default: spec } = (await import(pathToFileURL(path).href)) as { default: AnySubject };
  return { path, spec: completeDescriptor(spec, path) };
}

export const OWN_CODE = 'Name a file in ordinary JavaScript without --also: see docs/guide/experiments.md.';

/**
 * A path given by the user must lead to subjects; a kind's own folder may be missing. Links are followed, because a
 * subject's imports are relative to the file itself.
 */
export async function namedFiles(path: string): Promise<string[]> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new ContractError(`${path}: no such file or folder. Correct the path.`);
  const files = stats.isDirectory() ? await kernelFiles(path) : [path].filter((file) => file.endsWith('.ts'));
  if (files.length === 0)
    throw new ContractError(
      `${path}: no algorithms in TypeScript files (.ts) were found. Name another path. ${OWN_CODE}`,
    );
  for (const file of files) requireSize(file, MAX_SOURCE_BYTES);
  for (const file of files)
    if (!isUtf8(readFileSync(file)))
      throw new ContractError(`${file}: expected UTF-8 text, found another encoding: save the file as UTF-8.`);
  return files.map((file) => realpathSync(file));
}

/** The subjects and scenarios in a folder; none if it is missing. */
export async function kernelFiles(path: string): Promise<string[]> {
  const names = await readdir(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return [] as string[];
    throw error;
  });
  return names
    .filter((name) => name.endsWith('.ts') && !name.startsWith('_') && !/\.(wasm|test|d)\.ts$/.test(name))
    .sort()
    .map((name) => join(path, name));
}

async function load<Spec extends { name: string }>(
  path: string,
  check: (exports: Record<string, unknown>, descriptor: Record<string, unknown>) => string[],
  isUsers = false,
): Promise<Found<Spec>> {
  const exports: Record<string, unknown> = await import(pathToFileURL(path).href).catch((cause: Error) => {
    const found = cause.message.trim().replaceAll(/\s+/g, ' ');
    throw new ContractError(`${path}: cannot be loaded as a TypeScript module: '${found}'.`, { cause });
  });
  const descriptor = exports.default as Record<string, unknown> | undefined;
  if (typeof descriptor !== 'object' || descriptor === null)
    throw new ContractError(`${path}: the file has no descriptor. End it with one, as its default export.`);
  if (isUsers && 'create' in descriptor && 'open' in descriptor) throw new ContractError(`${path}: ${OWN_CODE}`);
  if (isUsers) completeDescriptor(descriptor, path);
  const stem = basename(path, '.ts');
  // Learners are told to leave the descriptor alone, so the copy of an answer is named after its file.
  if (descriptor.family === 'exercise' && descriptor.name !== stem)
    Object.assign(descriptor, { name: stem, title: `${descriptor.title} (${stem})` });
  const complaints = [
    ...(descriptor.name === stem
      ? []
      : [`expected name '${stem}' like the file, found '${descriptor.name}': rename one.`]),
    ...check(exports, descriptor),
    ...(!isUsers && (descriptor.sources as unknown[] | undefined)?.length === 0 ? [NO_SOURCE] : []),
  ];
  if (complaints.length > 0)
    throw new ContractError(`${path}:${complaints.length === 1 ? ' ' : '\n- '}${complaints.join('\n- ')}`);
  return { path, spec: descriptor as unknown as Spec };
}

const NO_SOURCE = 'the descriptor has no source: cite where the algorithm comes from.';

function checkSubject(exports: Record<string, unknown>, descriptor: Record<string, unknown>): string[] {
  const complaints: string[] = [];
  const rules: KindRules | undefined = KINDS[descriptor.kind as Kind];
  if (!rules) complaints.push(unknownKind(descriptor.kind));
  for (const field of ['title', 'family', 'progress', 'useWhen', ...(rules?.texts ?? [])])
    if (typeof descriptor[field] !== 'string')
      complaints.push(`expected ${field} to be a string, found ${descriptor[field]}: add it.`);
  if (!Array.isArray(descriptor.sources)) complaints.push(NO_SOURCE);
  for (const field of ['restrictions', 'freeRunning'] as const)
    if (!Array.isArray(descriptor[field]))
      complaints.push(`expected ${field} to be a list, found ${descriptor[field]}: add it.`);
  complaints.push(...checkLayout(descriptor));
  for (const [field, values] of Object.entries(rules?.fields ?? {}))
    if (!values.includes(descriptor[field] as string))
      complaints.push(`expected ${field} to be ${values.join(' | ')}, found ${descriptor[field]}: correct it.`);
  if (typeof descriptor.sizeWords !== 'function') complaints.push('the descriptor has no function sizeWords: add it.');
  for (const [name, { optional }] of Object.entries(rules?.functions ?? {})) {
    if (optional && !(name in descriptor)) continue;
    if (typeof descriptor[name] !== 'function') complaints.push(`the descriptor has no function ${name}: add it.`);
    else if (exports[name] !== descriptor[name])
      complaints.push(`expected ${name} to be exported by the file, found ${typeof exports[name]}: export it.`);
  }
  return complaints;
}

function checkLayout({ layout, legend = {}, freeRunning }: Record<string, unknown>): string[] {
  if (typeof layout !== 'object' || layout === null)
    return ['the descriptor has no layout, which maps names to words: add it.'];
  const complaint = legendError(layout as Record<string, number>, legend as Legend);
  const unnamed = Array.isArray(freeRunning) ? freeRunning.filter((name) => !(name in layout)) : [];
  return [
    ...(complaint ? [complaint] : []),
    ...unnamed.map((name) => `expected freeRunning names to be in layout, found '${name}': add it to layout.`),
  ];
}

function unknownKind(kind: unknown): string {
  return `expected kind ${Object.keys(KINDS).join(' | ')}, found '${kind}': correct it.`;
}

function checkScenario(exports: Record<string, unknown>, descriptor: Record<string, unknown>): string[] {
  if (!((descriptor.kind as string) in KINDS)) return [unknownKind(descriptor.kind)];
  const spec = descriptor as unknown as ScenarioSpec;
  const defaults = Object.fromEntries(Object.entries(spec.params).map(([name, param]) => [name, param.default]));
  return [...new Set(spec.roles(defaults))]
    .filter((role) => typeof exports[role] !== 'function')
    .map((role) => `the role '${role}' is not exported: export it.`);
}

function refuseDuplicates<Spec>(found: readonly Found<Spec>[], key: (one: Found<Spec>) => string): void {
  const seen = new Map<string, string>();
  for (const one of found) {
    const first = seen.get(key(one));
    if (first)
      throw new ContractError(`${one.path}: the name '${key(one)}' is already used in ${first}. Rename one of them.`);
    seen.set(key(one), one.path);
  }
}

function byKindFamilyYear(a: FoundSubject, b: FoundSubject): number {
  const key = ({ spec }: FoundSubject) =>
    `${Object.keys(KINDS).indexOf(spec.kind)}/${spec.peer ? 1 : 0}/${spec.family}/${Math.min(...spec.sources.map((s) => s.year))}/${spec.name}`;
  return key(a) < key(b) ? -1 : 1;
}

/** Why the cases of a user's row fail, by their number of threads. */
export interface RowFaults {
  readonly oneThread?: Reason | undefined;
  readonly severalThreads?: Reason | undefined;
}
