/** The one name that a machine or a version has on the screen, on the page and in every file. */

import type { LabResult } from '../../../results/format/schema.ts';
import { SUITE_FOLDER } from '../../../results/format/suite-result.ts';
import { cpuName, distinctCpuNames } from './machine-identity.ts';
import type { Side } from './read-sides.ts';
import { ownSides } from './reference-runs.ts';

const EXTENSION = /\.(?:json|json\.gz|zip|tar|tgz|tar\.gz)$/i;
/** Where crosscore stores its results, unless it is told otherwise. */
const USUAL_FOLDERS = ['reports', 'fleet', SUITE_FOLDER];
/** A version on one machine has this name if its path tells nothing. */
const VERSION = 'run';
/** The user's run has this name beside reference machines, unless it has a label. */
const OWN = 'yours';

/** Some runs, and the file or folder that they came from. */
interface Origin {
  readonly path: string;
  readonly records: readonly { readonly runId: string; readonly lab: { readonly name: string } }[];
}

/** Returns a distinct name for each version. Labels are used only if each side has its own. */
export function versionTitles(sides: readonly Side[]): string[] {
  const labels = sides.flatMap((side) => labelledMachine(side).label ?? []);
  const names = new Set(labels).size === sides.length ? labels : sides.map(() => VERSION);
  return givenNames(sides) ?? distinctNames(names, originsOf(sides));
}

/** Returns a distinct name for each machine. One from `--with` has the name that was typed. */
export function machineTitles(sides: readonly Side[]): string[] {
  const machines = sides.map(labelledMachine);
  const typed = sides.flatMap(({ isAdded, from }) => (isAdded ? from : []));
  // Beside a typed name, a file's name would say less than the CPU's family.
  const cpus = typed.length > 0 ? distinctCpuNames(machines) : machines.map(cpuName);
  const own = ownSides(sides);
  const names = sides.map((side, at) => {
    if (side.isAdded) return side.from;
    const name = machines[at].label ?? (own.length === 1 && own[0] === side ? OWN : cpus[at]);
    return typed.includes(name) ? `${name} (own run)` : name;
  });
  return givenNames(sides) ?? distinctNames(names, originsOf(sides));
}

function givenNames(sides: readonly Side[]): string[] | undefined {
  const names = sides.flatMap(({ givenName }) => givenName ?? []);
  return names.length === sides.length ? names : undefined;
}

/** The machine keeps its label only if all runs of the side have it. */
function labelledMachine({ runs }: Side): LabResult['machine'] {
  const { machine } = runs[0].record;
  return runs.every(({ record }) => record.machine.label === machine.label) ? machine : { ...machine, label: null };
}

function originsOf(sides: readonly Side[]): Origin[] {
  return sides.map(({ from, runs }) => ({
    // One folder may hold the runs of several machines.
    path: sides.filter((other) => other.from === from).length > 1 ? runs[0].path : from,
    records: runs.map(({ record }) => record),
  }));
}

/** Returns whether a side's name does not tell it from another side, which has the same CPU or is of the same machine. */
export function haveUnclearNames(sides: readonly Side[], titles: readonly string[]): boolean {
  const cpus = sides.map(({ runs }) => cpuName(runs[0].record.machine));
  return sides.some(({ givenName }, at) => {
    const name = titles[at].replace(/ \d+$/, '');
    const hasSharedCpu = cpus.some((cpu, other) => other !== at && [name, titles[at]].includes(cpu));
    return givenName === undefined && (name === VERSION || hasSharedCpu);
  });
}

/** Replaces equal names by those of their files or folders. Names that are still equal get a number. */
export function distinctNames(names: readonly string[], origins: readonly Origin[]): string[] {
  const renamed = [...names];
  for (const namesakes of Map.groupBy(names.keys(), (at) => names[at]).values()) {
    if (namesakes.length === 1) continue;
    const byOrigin = originNames(
      namesakes.map((at) => origins[at]),
      names[namesakes[0]] === VERSION,
    );
    for (const [nth, at] of namesakes.entries()) renamed[at] = byOrigin[nth] ?? names[at];
  }
  for (const namesakes of Map.groupBy(names.keys(), (at) => renamed[at]).values())
    if (namesakes.length > 1) for (const [nth, at] of namesakes.entries()) renamed[at] += ` ${nth + 1}`;
  return renamed;
}

/** Returns the part of each path that tells it from the others. One part cannot show a user's folders on a published page. */
function originNames(origins: readonly Origin[], areVersions: boolean): (string | undefined)[] {
  const paths = origins.map(({ path }) => partsOf(path));
  const records = origins.flatMap((origin) => origin.records);
  // The names that crosscore gives to files and folders say nothing about a machine.
  const ownNames = new Set([...USUAL_FOLDERS, ...records.flatMap(({ runId, lab }) => [runId, lab.name])]);
  const isTelling = (part: string | undefined): boolean =>
    part !== undefined && !ownNames.has(part) && !paths.every((parts) => parts.includes(part));
  const depths = Array.from({ length: Math.max(...paths.map(({ length }) => length)) }, (_, depth) => depth);
  const candidates = [
    ...depths.map((depth) => paths.map((parts) => parts.at(-1 - depth) ?? parts.at(0))),
    paths.map((parts) => parts.findLast(isTelling)),
  ];
  const distinct = candidates.find((parts) => new Set(parts).size === parts.length && parts.every(isTelling));
  if (distinct !== undefined) return distinct;
  const lastParts = paths.map((parts) => parts.at(-1));
  return lastParts.map((part, at) => {
    if (part === undefined || lastParts.every((other) => other === part)) return undefined;
    // A file such as `locks.json` can stand for a version, but it would be an odd name for a machine.
    const isVersionFile =
      areVersions && EXTENSION.test(origins[at].path) && !records.some(({ runId }) => runId === part);
    return isVersionFile || !ownNames.has(part) ? part : undefined;
  });
}

function partsOf(path: string): string[] {
  const parts = path.replace(EXTENSION, '').split(/[/\\]/);
  return parts.filter((part) => !['', '.', '..'].includes(part));
}

/** `A` … `Z`, `A2` … */
export function sideName(at: number): string {
  return `${String.fromCharCode(65 + (at % 26))}${at < 26 ? '' : Math.floor(at / 26) + 1}`;
}
