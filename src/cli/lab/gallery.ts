/**
 * The records in reports/gallery: a folder for each machine, with a file for each lab and one of `npm run bench:native`.
 * Folders in it hold further runs of a lab. `<machine>.simulated` has runs on a
 * simulated machine and its suite, compressed, as records of hundreds of threads are large.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { readText } from '../../io/user-file.ts';
import { PROJECT } from '../../kernel/registry.ts';
import { reconcluded } from '../../lab/conclude/reconclude.ts';
import { type NativeResult, readNativeResult } from '../../results/format/native-result.ts';
import { readResult } from '../../results/format/read-result.ts';
import { readResultFile } from '../../results/format/result-file.ts';
import type { LabResult } from '../../results/format/schema.ts';

export const GALLERY = 'reports/gallery';
/** It names the machine whose runs the docs and the course show. */
export const REFERENCE_FILE = `${GALLERY}/reference.txt`;
const EXTENSION = /\.json(\.gz)?$/;
const NO_LAB_FILES = ['native', 'suite', 'profile'];

export interface GalleryRecord<T = LabResult> {
  /** Relative to the project, with `/`. */
  readonly path: string;
  readonly record: T;
}

/** Returns the runs that the docs show, in the order of their labs' names. They are relative to the project, with `/`. */
export function labPaths(): string[] {
  return runPaths()
    .filter((path) => dirname(path) === referenceFolder())
    .sort();
}

export function referenceFolder(): string {
  return `${GALLERY}/${readText(join(PROJECT, REFERENCE_FILE)).trim()}`;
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
  return paths().filter((path) => !NO_LAB_FILES.includes(basename(withoutExtension(path))));
}

/** The record of each lab that the docs show. */
export function readGallery(): Promise<GalleryRecord[]> {
  return Promise.all(labPaths().map(readRun));
}

/** Returns the run of a lab that the docs show, or its run on a simulated machine. */
export async function readLabRun(lab: string, kind: 'real' | 'simulated'): Promise<LabResult> {
  const path = labRunPath(lab, kind);
  if (path === undefined) throw new Error(`${GALLERY} has no ${kind} run of the lab ${lab}.`);
  return (await readRun(path)).record;
}

/** Returns the reference machine's run of the sections that a lab's handout shows, but that its default run lacks. */
export async function readExtraRun(lab: string): Promise<LabResult | null> {
  const path = `${referenceFolder()}/${extraRunFile(lab)}`;
  return existsSync(join(PROJECT, path)) ? (await readRun(path)).record : null;
}

export function extraRunFile(lab: string): string {
  return `examples/${lab}-extra.json.gz`;
}

export function hasLabRun(lab: string, kind: 'real' | 'simulated'): boolean {
  return labRunPath(lab, kind) !== undefined;
}

function labRunPath(lab: string, kind: 'real' | 'simulated'): string | undefined {
  const candidates = kind === 'real' ? labPaths() : simulatedPaths();
  return candidates.find((candidate) => basename(withoutExtension(candidate)) === lab);
}

/** A record, and the further runs in the folder of its name. */
export async function readRepeats(first: GalleryRecord): Promise<GalleryRecord[]> {
  const further = runPaths().filter((other) => dirname(other) === withoutExtension(first.path));
  return [first, ...(await Promise.all(further.sort().map(readRun)))];
}

/** Returns the reference machine's run of `npm run bench:native`. */
export function readNative(): GalleryRecord<NativeResult> {
  const path = `${referenceFolder()}/native.json.gz`;
  return { path, record: readNativeResult(readResultFile(join(PROJECT, path))) };
}

function paths(): string[] {
  if (!existsSync(join(PROJECT, GALLERY))) return [];
  return readdirSync(join(PROJECT, GALLERY), { recursive: true, encoding: 'utf8' })
    .filter((path) => EXTENSION.test(path))
    .map((path) => [GALLERY, ...path.split(sep)].join('/'));
}
