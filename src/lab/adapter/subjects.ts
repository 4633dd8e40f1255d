/** A user's object, and the library's object that it is compared with, as subjects of a lab. */

import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { MeasuredKind, Shape } from '../../adapter/adapter.ts';
import type { AdapterSource, Connection } from '../../adapter/connection.ts';
import { startCreator } from '../../adapter/creator.ts';
import type { FoundAdapter } from '../../adapter/inspect.ts';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { AnySubject, Peer } from '../../contract.ts';
import { moduleUrl, PROJECT } from '../../io/paths.mjs';
import { KINDS } from '../../kernel/kinds.ts';
import { type FoundSubject, subjectAt } from '../../kernel/registry.ts';
import { objectsOf } from '../objects.ts';

export const ADAPTERS = join(PROJECT, 'bench/adapters');

/** For each kind of adapter: the kind of its scenarios, and its counterparts in bench/adapters/library.ts. */
export const COUNTERPARTS = {
  lock: { kind: 'lock', name: 'mutex()', async: 'asyncMutex', blocking: undefined },
  semaphore: { kind: 'lock', name: 'semaphore()', async: 'asyncSemaphore', blocking: 'blockingSemaphore' },
  barrier: { kind: 'barrier', name: 'barrier()', async: 'asyncBarrier', blocking: undefined },
  queue: { kind: 'ring', name: 'ring()', async: 'asyncRing', blocking: undefined },
} as const satisfies Record<MeasuredKind, object>;

/** The names of the counterparts when their async methods are measured. */
const ASYNC_NAMES: Readonly<Record<MeasuredKind, string>> = {
  lock: 'mutex().lockAsync()',
  semaphore: 'semaphore().acquireAsync()',
  barrier: 'barrier().waitAsync()',
  queue: 'ring().pushAsync()+popAsync()',
};

export async function userSubject({ name, path, prepared, shape }: FoundAdapter<MeasuredKind>): Promise<FoundSubject> {
  const sources = [...prepared.files.values()].map(({ source }) => source).sort();
  const hash = `sha256:${createHash('sha256').update(sources.join('\0')).digest('hex')}`;
  const about = { name, title: `Your ${shape.kind} in ${basename(path)}`, family: 'own' };
  return { ...(await subjectOf({ prepared }, shape, about, 'adapter')), hash };
}

/** The library's objects of the same kind, the default one first. Each is called in the same way as the user's. */
export async function baselinesOf(shape: Shape<MeasuredKind>, isAsync: boolean): Promise<readonly FoundSubject[]> {
  const { kind, name, ...exports } = COUNTERPARTS[shape.kind];
  const exportName = isAsync ? exports.async : exports.blocking;
  if (exportName === undefined) return (await objectsOf(kind)).subjects;
  const prepared = { url: moduleUrl(pathToFileURL(join(ADAPTERS, 'library.ts'))).href, files: new Map() };
  const called = isAsync ? ASYNC_NAMES[shape.kind] : name;
  const about = { name: called, title: `The library’s ${called}`, family: 'object' };
  return [await subjectOf({ prepared, exportName }, { ...shape, producers: 1, consumers: 1 }, about, 'object')];
}

async function subjectOf(
  source: AdapterSource,
  { kind: adapterKind, producers, consumers }: Shape<MeasuredKind>,
  about: Pick<AnySubject, 'name' | 'title' | 'family'>,
  wraps: Peer['wraps'],
): Promise<FoundSubject> {
  const { kind } = COUNTERPARTS[adapterKind];
  const { path, spec: inThread } = await subjectAt(join(ADAPTERS, 'subject.ts'));
  const create = await startCreator(source);
  const connect: Peer['connect'] = ({ capacitySlots = 1024 }, ends) => {
    const common = { threads: ends.length, capacity: capacitySlots, permits: 1 };
    const shared = create(common);
    return ends.map((role, thread): { connection: Connection } => ({
      connection: { ...source, shared, options: { ...common, thread, ...(kind === 'ring' && { role }) } },
    }));
  };
  const spec = {
    ...(await import(pathToFileURL(path).href)),
    ...inThread,
    ...Object.fromEntries(Object.keys(KINDS[kind].fields).map((field) => [field, 'unknown'])),
    // What the scenarios ask for, and every adapter promises.
    ...(kind === 'ring' && { producers, consumers, delivery: 'once', overflow: 'reject' }),
    ...(kind === 'lock' && { sharedBy: 'many' }),
    ...about,
    kind,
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
