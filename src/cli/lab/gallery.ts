/**
 * The records in reports/gallery: a folder for each machine, with a file for each lab and one of `npm run bench:native`.
 * Folders in it hold further runs of a lab, of which the docs show the median one. `<machine>.simulated` has runs on a
 * simulated machine and its suite, compressed, as records of hundreds of threads are large.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { PROJECT } from '../../kernel/registry.ts';
import { reconcluded } from '../../lab/conclude/reconclude.ts';
import { type NativeResult, readNativeResult } from '../../results/format/native-result.ts';
import { readResult } from '../../results/format/read-result.ts';
import { readResultFile } from '../../results/format/result-file.ts';
import type { AnyRun, LabResult, StoredRun } from '../../results/format/schema.ts';

const FOLDER = 'reports/gallery';
/** The docs and the lessons show its runs. */
const REFERENCE_MACHINE = `${FOLDER}/xeon-kvm-2c`;
const EXTENSION = /\.json(\.gz)?$/;
const NO_LAB_FILES = ['native.json', 'native.json.gz', 'suite.json.gz', 'profile.json'];

export interface GalleryRecord<T = LabResult> {
  /** Relative to the project, with `/`. */
  readonly path: string;
  readonly record: T;
}

/** Returns the runs that the docs show, in the order of their labs' names. They are relative to the project, with `/`. */
export function labPaths(): string[] {
  return runPaths()
    .filter((path) => dirname(path) === REFERENCE_MACHINE)
    .sort();
}

function withoutExtension(path: string): string {
  return path.replace(EXTENSION, '');
}

/** Those of single labs on simulated machines. */
export function readSimulated(): Promise<GalleryRecord[]> {
  return Promise.all(runPaths().filter(isSimulated).sort().map(readRun));
}

/** The files of single labs and of suites that were simulated. Relative to the project, with `/`. */
export function simulatedPaths(): string[] {
  return paths().filter(isSimulated).sort();
}

function isSimulated(path: string): boolean {
  return dirname(path).endsWith('.simulated');
}

export async function readRun(path: string): Promise<GalleryRecord> {
  return { path, record: await reconcluded(readResult(readResultFile(join(PROJECT, path)))) };
}

function runPaths(): string[] {
  return paths().filter((path) => !NO_LAB_FILES.includes(basename(path)));
}

/** The record of each lab that the docs show. */
export function readGallery(): Promise<GalleryRecord[]> {
  return Promise.all(labPaths().map(readRun));
}

/** Returns the run of a lab that the docs show, or its run on a simulated machine. */
export async function readLabRun(lab: string, kind: 'real' | 'simulated'): Promise<LabResult> {
  const path = labRunPath(lab, kind);
  if (path === undefined) throw new Error(`${FOLDER} has no ${kind} run of the lab ${lab}.`);
  return (await readRun(path)).record;
}

export function hasLabRun(lab: string, kind: 'real' | 'simulated'): boolean {
  return labRunPath(lab, kind) !== undefined;
}

function labRunPath(lab: string, kind: 'real' | 'simulated'): string | undefined {
  const candidates = kind === 'real' ? labPaths() : simulatedPaths();
  return candidates.find((candidate) => basename(withoutExtension(candidate)) === lab);
}

/** Returns all runs of a lab on the real machines, as their files hold them. */
export function readRealRuns(lab: string): StoredRun[] {
  const isOfLab = (path: string): boolean =>
    [withoutExtension(path), dirname(path)].some((name) => basename(name) === lab);
  return runPaths()
    .filter((path) => !isSimulated(path) && isOfLab(path))
    .map((path) => readResult(readResultFile(join(PROJECT, path))));
}

/**
 * Returns this run if it has all these sections, or else a run of its lab on another real machine that has them. A section that
 * no real machine has measured, such as a curve over many CPUs, does not count.
 */
export async function withSections(record: LabResult, ids: readonly string[]): Promise<LabResult> {
  const has = ({ sections }: AnyRun, id: string): boolean => sections.some((section) => section.id === id);
  if (ids.every((id) => has(record, id))) return record;
  const runs = readRealRuns(record.lab.name);
  const measured = ids.filter((id) => runs.some((run) => has(run, id)));
  const hasAll = (run: AnyRun): boolean => measured.every((id) => has(run, id));
  const other = hasAll(record) ? undefined : runs.find(hasAll);
  return other ? reconcluded(other) : record;
}

/** A record, and the further runs in the folder of its name. */
export async function readRepeats(first: GalleryRecord): Promise<GalleryRecord[]> {
  const further = runPaths().filter((other) => dirname(other) === withoutExtension(first.path));
  return [first, ...(await Promise.all(further.sort().map(readRun)))];
}

/** Returns the reference machine's run of `npm run bench:native`. */
export function readNative(): GalleryRecord<NativeResult> {
  const path = `${REFERENCE_MACHINE}/native.json.gz`;
  return { path, record: readNativeResult(readResultFile(join(PROJECT, path))) };
}

function paths(): string[] {
  if (!existsSync(join(PROJECT, FOLDER))) return [];
  return readdirSync(join(PROJECT, FOLDER), { recursive: true, encoding: 'utf8' })
    .filter((path) => EXTENSION.test(path))
    .map((path) => [FOLDER, ...path.split(sep)].join('/'));
}
