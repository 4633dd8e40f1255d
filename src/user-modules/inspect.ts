/** Opens the module that a user has named. */

import { realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { MessageShape, ReplyShape } from '../contract.ts';
import { MAX_TEXT_BYTES } from '../io/limits.ts';
import { moduleUrl, PROJECT } from '../io/paths.mjs';
import { requireSize } from '../io/user-file.ts';
import { ContractError } from '../kernel/registry.ts';
import { type AdapterKind, GUIDE, type MethodName, type Shape } from './adapter.ts';
import { CHECKER_LIMITS } from './checker-limits.ts';
import { conditionFlags } from './conditions.ts';
import { buildErrors, type Prepared, prepare } from './prepare.ts';
import type { Heading, Inspected, ScenarioShape, Unrelated } from './shape.ts';
import { startThread } from './start-thread.ts';
import { thrownText } from './thrown.ts';

interface Found {
  readonly path: string;
  /** The file's name without its extension. */
  readonly name: string;
  readonly prepared: Prepared;
}

/** A file to run as `node` does. */
interface PlainProgram {
  readonly argv: readonly string[];
  readonly hasExports: boolean;
  /** Why it is no adapter or scenario, if its exports resemble one. */
  readonly complaints?: readonly string[];
  /** Whether it exports the descriptor of an algorithm. */
  readonly isKernel?: boolean;
}

export type FoundModule = Found & (Exclude<Inspected, Complaints> | PlainProgram);

/** What a module has turned out to be in the model checker. */
export type Simulated = Exclude<Inspected, Complaints> | Omit<PlainProgram, 'argv'>;

export interface FoundAdapter<Kind = AdapterKind> extends Found {
  readonly shape: Shape<Kind>;
}

export interface FoundScenarios extends Found {
  readonly scenarios: readonly ScenarioShape[];
  readonly heading?: Heading;
}

export interface FoundMessage extends Found {
  readonly shape: MessageShape;
  /** Absent: the file exports no `reply`. */
  readonly reply?: ReplyShape;
}

export const MESSAGE_GUIDE = 'docs/guide/messages.md';

const EXTENSION = /\.[cm]?[jt]sx?$/;
const USUAL_HELP = `Examples are in ${join(PROJECT, GUIDE)}. For an algorithm in the kernel dialect, use --also.`;
const TIMEOUT_MS = 20_000;
const REAL_WORKER = new URL('./inspect-worker.ts', import.meta.url);
const SIMULATING_WORKER = new URL('../check/js/exports-worker.ts', import.meta.url);

/** Whether a word on the command line is a file, and not the name of an algorithm. */
export function isModulePath(word: string): boolean {
  return EXTENSION.test(word) || /[/\\]/.test(word);
}

async function findFile(given: string): Promise<Found> {
  if (!statSync(given, { throwIfNoEntry: false })?.isFile())
    throw new ContractError(`${given}: no such file. Correct the path.`);
  if (!EXTENSION.test(given)) throw refusal(given, ['It is not a JavaScript or TypeScript file.']);
  requireSize(given, MAX_TEXT_BYTES);
  const path = realpathSync(given);
  const prepared = await prepare(path).catch((error) => {
    const errors = buildErrors(error);
    throw errors ? refusal(path, errors) : error;
  });
  return { path, name: basename(path).replace(EXTENSION, ''), prepared };
}

/**
 * A program, a module with scenarios or an adapter. None of its code runs outside the model checker.
 *
 * @param argv - the arguments of a program.
 * @throws ContractError with all that is wrong with it.
 */
export async function findModule(given: string, argv: readonly string[] = []): Promise<FoundModule> {
  const found = await findFile(given);
  const { prepared } = found;
  const simulated = mayExport(prepared)
    ? await inspect<Simulated>({ prepared }, SIMULATING_WORKER)
    : { hasExports: false };
  if ('hasExports' in simulated) return { ...found, ...simulated, argv };
  if ('complaints' in simulated) throw refusal(found.path, simulated.complaints);
  if (argv.length > 0)
    throw refusal(found.path, ['Only a program takes arguments, but it exports a scenario or an adapter.']);
  return { ...found, ...simulated };
}

function mayExport({ files, url }: Prepared): boolean {
  return /\bexports?\b/.test(files.get(url)!.source);
}

function mayBeRunnable({ files }: Prepared): boolean {
  return files.values().some(({ source }) => /\b(?:setup|threads|kind|create|open|sizeWords)\b/.test(source));
}

/** Call it when a file has not turned out to be a program. @throws ContractError if it resembles an adapter or scenario. */
export function refuseNearMiss(found: FoundModule): void {
  if ('argv' in found && found.complaints) throw refusal(found.path, found.complaints);
}

/**
 * An adapter or scenarios that real threads can run.
 *
 * @param ifUnrelated - returns the message about a file that resembles neither. Absent: what it lacks to be an adapter.
 * @throws ContractError
 */
export async function findRunnable(
  given: string,
  ifUnrelated?: (unrelated: Unrelated) => string,
): Promise<FoundAdapter | FoundScenarios> {
  const file = await findFile(given);
  // A file for another benchmark tool would run all its benchmarks while it loads.
  if (ifUnrelated && !mayExport(file.prepared)) throw new ContractError(ifUnrelated({}));
  const found = { ...file, ...(await inspect<Inspected>({ prepared: file.prepared })) };
  if ('complaints' in found && found.unrelated && ifUnrelated) throw new ContractError(ifUnrelated(found.unrelated));
  // Such a file may also throw outside its tool, or take too long to load.
  if ('complaints' in found && ifUnrelated && !mayBeRunnable(file.prepared))
    throw new ContractError(`${ifUnrelated({})}\nLoading the file has failed too: ${found.complaints.join(' ')}`);
  if ('complaints' in found) throw refusal(found.path, found.complaints);
  if ('shape' in found && found.shape.notShared) throw refusal(found.path, [found.shape.notShared]);
  return found;
}

/** Returns nothing unless the file exports `message`, and is neither an adapter nor a file of scenarios. @throws ContractError */
export async function findMessage(given: string): Promise<FoundMessage | undefined> {
  const file = await findFile(given);
  if (!mayExport(file.prepared)) return undefined;
  const found = await inspect<{ message?: MessageShape; reply?: ReplyShape }>({
    prepared: file.prepared,
    probe: 'message',
  });
  if ('complaints' in found)
    throw refusal(
      file.path,
      found.complaints,
      `Examples are in ${join(PROJECT, MESSAGE_GUIDE)} and, for adapters, in ${GUIDE}.`,
    );
  return found.message && { ...file, shape: found.message, ...(found.reply && { reply: found.reply }) };
}

/** An adapter that real threads can share. @throws ContractError */
export async function findAdapter(given: string): Promise<FoundAdapter> {
  const found = await findRunnable(given);
  if (!('shape' in found)) throw refusal(found.path, ['It exports scenarios, which only explore and lab run.']);
  return found;
}

/** Calls the object's methods in one thread. @throws ContractError if one throws or does not return. */
export async function findAsyncMethods({ path, prepared, shape }: FoundAdapter): Promise<readonly MethodName[]> {
  const methods = await inspect<MethodName[]>({ prepared, shape, probe: 'async-methods' });
  if ('complaints' in methods) throw refusal(path, methods.complaints);
  return methods;
}

/** Opens two instances of a queue in one thread, and returns whether each works by itself. */
export async function allowsTwoInstances({ prepared, shape }: FoundAdapter): Promise<boolean> {
  const found = await inspect<{ sharesState: boolean }>({ prepared, shape, probe: 'two-instances' });
  return !('complaints' in found || found.sharesState);
}

type Complaints = Extract<Inspected, { readonly complaints: unknown }>;

export function refusal(path: string, complaints: readonly string[], help: string = USUAL_HELP): ContractError {
  const lines = [`${path} cannot be used:`, ...complaints.map((complaint) => `- ${complaint}`)];
  return new ContractError([...lines, help].join('\n'));
}

interface Request {
  readonly prepared: Prepared;
  readonly shape?: Shape;
  /** What to find out by calling an adapter of that shape, or the export `message`. */
  readonly probe?: 'async-methods' | 'two-instances' | 'message';
}

async function inspect<Result>(workerData: Request, url = REAL_WORKER): Promise<Result | Complaints> {
  const execArgv = ['--no-warnings', '--experimental-import-meta-resolve', ...conditionFlags()];
  const options = { workerData, execArgv, stdout: true, resourceLimits: CHECKER_LIMITS };
  // The model checker gives the user's file globals of its own.
  const worker = url === REAL_WORKER ? startThread(url, options) : new Worker(moduleUrl(url), options);
  const { promise, resolve } = Promise.withResolvers<Result | Complaints>();
  const complain = (complaint: string): void => resolve({ complaints: [complaint] });
  const timer = setTimeout(complain, TIMEOUT_MS, `A first call in a single thread takes over ${TIMEOUT_MS / 1000} s.`);
  worker.on('message', (message) => message?.inspected && resolve(message.inspected));
  worker.on('error', (error) => complain(`It throws ${thrownText(error)}`));
  worker.on('exit', () => complain('It ends the thread that loads it.'));
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
