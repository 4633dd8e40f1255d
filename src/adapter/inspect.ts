/** Opens the module that a user has named. */
import { realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { moduleUrl, PROJECT } from '../io/paths.mjs';
import { ContractError } from '../kernel/registry.ts';
import { type AdapterKind, GUIDE, type MethodName, type Shape } from './adapter.ts';
import { buildErrors, type Prepared, prepare } from './prepare.ts';
import type { Inspected } from './shape.ts';

interface Found {
  readonly path: string;
  /** The file's name without its extension. */
  readonly name: string;
  readonly prepared: Prepared;
}

export type FoundModule = Found & Exclude<Inspected, Complaints>;

export interface FoundAdapter<Kind = AdapterKind> extends Found {
  readonly shape: Shape<Kind>;
}

const EXTENSION = /\.[cm]?[jt]sx?$/;
const TIMEOUT_MS = 20_000;

/** Whether a word on the command line is a file, and not the name of an algorithm. */
export function isModulePath(word: string): boolean {
  return EXTENSION.test(word) || /[/\\]/.test(word);
}

/** An adapter or a module with scenarios. @throws ContractError with all that is wrong with it. */
export async function findModule(given: string): Promise<FoundModule> {
  if (!statSync(given, { throwIfNoEntry: false })?.isFile())
    throw new ContractError(`${given}: no such file. Correct the path.`);
  if (!EXTENSION.test(given)) throw refusal(given, ['It is not a JavaScript or TypeScript file.']);
  const path = realpathSync(given);
  const prepared = await prepare(path).catch((error) => {
    const errors = buildErrors(error);
    throw errors ? refusal(path, errors) : error;
  });
  const inspected = await inspectModule(prepared);
  if ('complaints' in inspected) throw refusal(path, inspected.complaints);
  return { path, name: basename(path).replace(EXTENSION, ''), prepared, ...inspected };
}

/** An adapter that real threads can share. @throws ContractError */
export async function findAdapter(given: string): Promise<FoundAdapter> {
  const found = await findModule(given);
  if (!('shape' in found)) throw refusal(found.path, ['It exports scenarios, which only explore runs.']);
  if (found.shape.notShared) throw refusal(found.path, [found.shape.notShared]);
  return found;
}

/** Calls the object's methods in one thread. @throws ContractError if one throws or does not return. */
export async function findAsyncMethods({ path, prepared, shape }: FoundAdapter): Promise<readonly MethodName[]> {
  const methods = await inspect<MethodName[]>({ prepared, shape });
  if ('complaints' in methods) throw refusal(path, methods.complaints);
  return methods;
}

type Complaints = Extract<Inspected, { readonly complaints: unknown }>;

export function refusal(path: string, complaints: readonly string[]): ContractError {
  const lines = [`${path} cannot be used:`, ...complaints.map((complaint) => `- ${complaint}`)];
  const help = `Examples are in ${join(PROJECT, GUIDE)}. For an algorithm in the kernel dialect, use --also.`;
  return new ContractError([...lines, help].join('\n'));
}

/** A scenario may be its own worker, whose code must not run here. An adapter is opened in workers. */
async function inspectModule(prepared: Prepared): Promise<Inspected> {
  const inspected = await inspect<Inspected>({ prepared, posesAsMain: true });
  return 'scenarios' in inspected ? inspected : inspect<Inspected>({ prepared });
}

interface Request {
  readonly prepared: Prepared;
  readonly shape?: Shape;
  readonly posesAsMain?: boolean;
}

async function inspect<Result>(workerData: Request): Promise<Result | Complaints> {
  const url = moduleUrl(new URL('./inspect-worker.ts', import.meta.url));
  const worker = new Worker(url, {
    workerData,
    execArgv: ['--no-warnings'],
    stdout: true,
    stderr: workerData.posesAsMain,
  });
  const { promise, resolve } = Promise.withResolvers<Result | Complaints>();
  const complain = (complaint: string): void => resolve({ complaints: [complaint] });
  const timer = setTimeout(complain, TIMEOUT_MS, `A first call in a single thread takes over ${TIMEOUT_MS / 1000} s.`);
  worker.on('message', (message) => message?.inspected && resolve(message.inspected));
  worker.on('error', (error) => complain(`It throws ${error}`));
  worker.on('exit', () => complain('It ends the thread that loads it.'));
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
