/** A user's objects and scenarios, and the library's objects that they are compared with, as subjects of a lab. */

import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { AnySubject, Kind, Params, Peer } from '../../contract.ts';
import { moduleUrl, PROJECT } from '../../io/paths.mjs';
import { KINDS } from '../../kernel/kinds.ts';
import { type FoundScenario, type FoundSubject, subjectAt } from '../../kernel/registry.ts';
import { sharedRanges } from '../../machine/memory/shared-ranges.ts';
import type { MeasuredKind, MethodName, Shape } from '../../user-modules/adapter.ts';
import type { AdapterSource, Connection } from '../../user-modules/connection.ts';
import { type Creator, startCreator } from '../../user-modules/creator.ts';
import type { FoundAdapter, FoundScenarios } from '../../user-modules/inspect.ts';
import { assignPorts, portsAt } from '../../user-modules/ports.ts';
import type { Prepared } from '../../user-modules/prepare.ts';
import type { ScenarioShape } from '../../user-modules/shape.ts';
import { TIME_CALL_ALONE } from '../../user-modules/thrown.ts';
import { objectsOf } from '../objects.ts';
import type { EmptyFunction } from './empty-function.ts';

const ADAPTERS = join(PROJECT, 'bench/adapters');

/** For each kind of adapter: the kind of its scenarios, and its counterparts in bench/adapters/library.ts. */
export const COUNTERPARTS = {
  lock: { kind: 'lock', name: 'mutex()', async: 'asyncMutex', blocking: undefined },
  semaphore: { kind: 'lock', name: 'semaphore()', async: 'asyncSemaphore', blocking: 'blockingSemaphore' },
  barrier: { kind: 'barrier', name: 'barrier()', async: 'asyncBarrier', blocking: undefined },
  rwlock: { kind: 'rwlock', name: 'rwlock()', async: 'asyncRwLock', blocking: undefined },
  counter: { kind: 'counter', name: 'counter()', async: undefined, blocking: undefined },
  queue: { kind: 'ring', name: 'ring()', async: 'asyncRing', blocking: undefined },
} as const satisfies Record<MeasuredKind, object>;

/** The names of the counterparts when their async methods are measured. */
const ASYNC_NAMES: Readonly<Partial<Record<MeasuredKind, string>>> = {
  rwlock: 'rwlock().readGuardAsync()+writeGuardAsync()',
  lock: 'mutex().lockAsync()',
  semaphore: 'semaphore().acquireAsync()',
  barrier: 'barrier().waitAsync()',
  queue: 'ring().pushAsync()+popAsync()',
};

const ASYNC_SHARED_RING = 'ring(mpmc-vyukov).pushAsync()+popAsync()';

const MUST_SETTLE = `If its function returns a promise or thenable, that must settle. ${TIME_CALL_ALONE}`;
const KEEP_LISTENING =
  'Unlike a MessagePort, a BroadcastChannel or an emitter drops events between two calls of once(). If a thread awaits one, ' +
  "keep listening with on() of node:events: messages ??= on(channel, 'message'), then await messages.next().";

/** A user's file, with its path as they typed it. */
export type ScenarioFile = FoundScenarios & { readonly typed: string };

export interface ScenarioRow {
  readonly name: string;
  readonly file: ScenarioFile;
  readonly shape: ScenarioShape;
}

/** A row whose `setup` has been tried. */
export interface OpenedRow extends ScenarioRow {
  readonly subject: FoundSubject;
  readonly hasPorts: boolean;
  /** Why a thread's copy cannot stand in for the data. */
  readonly copyFault?: string | undefined;
}

type About = Pick<AnySubject, 'kind' | 'name' | 'title' | 'family' | 'control'>;

export async function userSubject(
  { name, path, prepared, shape }: FoundAdapter<MeasuredKind>,
  asyncMethods: readonly MethodName[],
): Promise<FoundSubject> {
  const about = { ...promisesOf(shape), name, title: `Your ${shape.kind} in ${basename(path)}`, family: 'own' };
  return { ...(await subjectOf({ prepared, asyncMethods }, about, 'adapter')), source: path, hash: hashOf(prepared) };
}

/** @param params - the values with which `setup` is tried. @param create - that of the row's file. */
export async function openRow(row: ScenarioRow, params: Params, create: Creator): Promise<OpenedRow> {
  const { name, file, shape } = row;
  const about: About = { kind: 'call', name, title: `Your scenario in ${basename(file.path)}`, family: 'own' };
  const source: AdapterSource = { prepared: file.prepared, exportName: shape.name, isScenario: true };
  const functions = shape.functions.map(({ isAsync: _, ...stored }) => stored);
  const found = await subjectOf(source, about, 'adapter', create);
  const subject = {
    ...found,
    source: file.path,
    hash: hashOf(file.prepared),
    functions,
    hangHint: mayMissEvents(file.prepared) ? `${MUST_SETTLE} ${KEEP_LISTENING}` : MUST_SETTLE,
  };
  try {
    const threads = Math.max(shape.threads, params.threads ?? 1);
    const { shared, ports, differences } = create({ ...params, threads }, shape.name);
    for (const port of portsAt(ports)) port.close();
    const sharesMemory = sharedRanges(shared).length > 0;
    return {
      ...row,
      subject: { ...subject, sharesMemory },
      hasPorts: ports.length > 0,
      copyFault: differences?.fault,
    };
  } catch {
    return { ...row, subject, hasPorts: false }; // the run reports the failure, and measures the other rows
  }
}

export function emptySubject({ name, exportName }: EmptyFunction): Promise<FoundSubject> {
  const about: About = { kind: 'call', name, title: 'A function that does nothing', family: 'control', control: true };
  const prepared = builtIn('empty-functions.ts');
  return subjectOf({ prepared, exportName, isScenario: true }, about, 'function');
}

/** The library's objects that a user's is compared with, its direct counterpart first. Each is called in the same way as the user's. */
export async function baselinesOf(shape: Shape<MeasuredKind>, isAsync: boolean): Promise<readonly FoundSubject[]> {
  const { kind, name, ...exports } = COUNTERPARTS[shape.kind];
  const isSharedQueue = kind === 'ring' && (shape.producers === 'many' || shape.consumers === 'many');
  const exportName = isAsync ? exports.async : exports.blocking;
  if (exportName === undefined) {
    const sharedRing = shape.consumers === 'many' ? 'ring(mpmc-vyukov)' : 'ring(mpsc-vyukov)';
    const { subjects } = await objectsOf(kind);
    const names = isSharedQueue ? [sharedRing, name] : [name];
    return names.flatMap((wanted) => subjects.filter(({ spec }) => spec.name === wanted));
  }
  if (isSharedQueue) return [await libraryAdapter('asyncSharedRing', ASYNC_SHARED_RING, shape)];
  return [await libraryAdapter(exportName, (isAsync && ASYNC_NAMES[shape.kind]) || name, shape)];
}

function libraryAdapter(exportName: string, name: string, shape: Shape<MeasuredKind>): Promise<FoundSubject> {
  const about = { ...promisesOf(shape), name, title: `The library’s ${name}`, family: 'object' };
  return subjectOf({ prepared: builtIn('library.ts'), exportName }, about, 'object');
}

/** @param file - in bench/adapters. */
export async function scenarioAt(file: string): Promise<FoundScenario> {
  const path = join(ADAPTERS, file);
  return { path, spec: (await import(pathToFileURL(path).href)).default };
}

function builtIn(file: string): Prepared {
  return { url: moduleUrl(pathToFileURL(join(ADAPTERS, file))).href, files: new Map() };
}

/** A thread turns its event loop between trials, when none of its calls is listening. */
function mayMissEvents({ files }: Prepared): boolean {
  return files.values().some(({ source }) => /\bonce\s*[(:]|\bBroadcastChannel\b/.test(source));
}

export function hashOf({ files }: Prepared): string {
  const sources = [...files.values()].map(({ source }) => source).sort();
  return `sha256:${createHash('sha256').update(sources.join('\0')).digest('hex')}`;
}

/** What the scenarios ask for, and every adapter promises. */
function promisesOf({ kind: adapterKind, producers, consumers }: Shape<MeasuredKind>): { readonly kind: Kind } {
  const { kind } = COUNTERPARTS[adapterKind];
  return {
    kind,
    ...(kind === 'ring' && { producers, consumers, delivery: 'once', overflow: 'reject' }),
    ...(kind === 'lock' && { sharedBy: 'many' }),
    ...(kind === 'counter' && { updates: 'exact' }),
  };
}

async function subjectOf(
  source: AdapterSource,
  about: About,
  wraps: Peer['wraps'],
  started?: Creator,
): Promise<FoundSubject> {
  const { kind } = about;
  const { path, spec: inThread } = await subjectAt(
    join(ADAPTERS, source.isScenario ? 'thread-function.ts' : 'subject.ts'),
  );
  const create = started ?? (await startCreator(source));
  const connect: Peer['connect'] = (params, ends) => {
    const threads = ends.length;
    const common = { threads, capacity: params.capacitySlots ?? 1024, permits: 1 };
    const { ports: places, ...data } = create(source.isScenario ? { ...params, threads } : common, source.exportName);
    return assignPorts(places, threads).map((ports, thread) => {
      const options = { ...common, thread, ...(kind === 'ring' && { role: ends[thread] }) };
      const connection: Connection = { ...source, ...data, ports, options };
      return { connection, transfer: [...new Set(ports.flatMap(({ port }) => port ?? []))] };
    });
  };
  const spec = {
    ...(await import(pathToFileURL(path).href)),
    ...inThread,
    ...Object.fromEntries(Object.keys(KINDS[kind].fields).map((field) => [field, 'unknown'])),
    ...about,
    progress: 'unknown',
    useWhen: '',
    restrictions: [],
    sources: [],
    backends: ['js'],
    peer: { ...inThread.peer, wraps, isolation: 'visit', connect },
    sizeWords: () => LINE_WORDS,
  };
  return { path, spec };
}
