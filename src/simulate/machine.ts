/** Finds and reads the machine that `--machine` names. */
import { readdirSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { isJsonName, parseJson } from '../io/json.ts';
import { decodeText, readUserFile, UnreadableFile } from '../io/user-file.ts';
import { DISTANCES } from '../machine/distance.ts';
import { nearestName } from '../machine/nearest-name.ts';
import { formatList, parseList } from '../machine/parse-list.ts';
import { type Read, readFrom } from '../machine/read.ts';
import { SourceRefused } from '../machine/topology/source-refused.ts';
import { type SyntheticExtras, syntheticFiles, withImpliedLevels } from '../machine/topology/synthetic.ts';
import { readTopology } from '../machine/topology.ts';
import type { Topology } from '../machine/types.ts';
import { type MachineProfile, machineProfile, type Transfer } from './profile.ts';
import { ringsAround } from './rings.ts';

export interface SimulatedMachine {
  readonly name: string;
  readonly profile: MachineProfile;
  readonly topology: Topology;
  /** Its pseudo-files. */
  readonly read: Read;
}

type Transfers = MachineProfile['costs']['transfer'];

const PRESETS = join(import.meta.dirname, 'machines');
/** What levels without costs of their own cost. */
export const USUAL = 'xeon-2s';

export function presetNames(): string[] {
  return readdirSync(PRESETS).map((file) => basename(file, '.json'));
}

/**
 * @param asked - a preset's name, the path of a profile, or levels such as `node:4 core:16 pu:2`, which get the costs of
 * a usual machine.
 * @throws SourceRefused in one sentence.
 */
export function simulatedMachine(asked: string): SimulatedMachine {
  if (/^\s*\w+:/.test(asked) && !isJsonName(asked)) {
    const usual = readProfile(presetPath(USUAL));
    const costs = { ...usual.costs, transfer: interpolated(usual.costs.transfer) };
    return build(asked.trim(), { ...usual, costs, title: asked.trim(), topology: asked });
  }
  const names = presetNames();
  if (names.includes(asked.toLowerCase()))
    return build(asked.toLowerCase(), readProfile(presetPath(asked.toLowerCase())));
  if (isJsonName(asked)) return build(basename(asked, extname(asked)), readProfile(asked));
  const near = nearestName(asked, names);
  throw new SourceRefused(
    `Expected a simulated machine, found '${asked}': ${near ? `did you mean ${near}?` : `use one of ${names.join(', ')}, a machine profile (.json), or levels such as 'node:4 core:16 pu:2'.`}`,
  );
}

/** Distances between two known ones get costs in equal steps, so that each level that a line crosses adds time. */
function interpolated(known: Transfers): Transfers {
  const all = { ...known };
  const ends = DISTANCES.flatMap((distance, at) => (known[distance] ? [{ at, ...known[distance] }] : []));
  for (const [nth, far] of ends.slice(1).entries()) {
    const near = ends[nth];
    for (let at = near.at + 1; at < far.at; at++) {
      const between = (cost: keyof Transfer) =>
        Math.round(near[cost] + ((far[cost] - near[cost]) * (at - near.at)) / (far.at - near.at));
      all[DISTANCES[at]] = { modified: between('modified'), clean: between('clean') };
    }
  }
  return all;
}

function presetPath(name: string): string {
  return join(PRESETS, `${name}.json`);
}

function build(name: string, profile: MachineProfile): SimulatedMachine {
  const read = readFrom(syntheticFiles(withImpliedLevels(profile.topology), kindsOf(profile)));
  const all = readTopology(read, 'synthetic');
  const topology = { ...all, cpus: all.cpus.filter(({ online }) => online) };
  ringsAround(0, topology.cpus, profile); // a missing cost is found before the run
  return { name, profile, topology, read };
}

/** @throws SourceRefused if the lists of CPUs do not fit the machine. */
function kindsOf({ topology, kinds }: MachineProfile): SyntheticExtras {
  if (!kinds) return {};
  const present = readTopology(readFrom(syntheticFiles(topology)), 'synthetic').cpus.map(({ id }) => id);
  const [fast, slow] = [kinds.P.cpus, kinds.E.cpus].map((list) => {
    try {
      return parseList(list);
    } catch (error) {
      throw new SourceRefused((error as Error).message);
    }
  });
  const stray = [...fast, ...slow].find((cpu, at, both) => !present.includes(cpu) || both.indexOf(cpu) !== at);
  if (stray !== undefined || fast.length === 0 || slow.length === 0)
    throw new SourceRefused(
      `Expected kinds to list CPUs from 0 to ${present.length - 1}, each once, found ${stray ?? 'an empty list'}: correct kinds.P.cpus or kinds.E.cpus.`,
    );
  const offline = present.filter((cpu) => !fast.includes(cpu) && !slow.includes(cpu));
  return { kinds: { P: kinds.P.cpus, E: kinds.E.cpus }, offline: formatList(offline) };
}

function readProfile(path: string): MachineProfile {
  const refuse = (found: string) =>
    new SourceRefused(`Expected a machine profile in ${path}, found ${found}: see ${USUAL}.json for its form.`);
  let content: unknown;
  try {
    content = parseJson(decodeText(readUserFile(path)));
  } catch (error) {
    throw error instanceof UnreadableFile ? refuse(error.message) : error;
  }
  const parsed = machineProfile.safeParse(content);
  if (parsed.success) return { ...parsed.data, checksum: undefined }; // it describes the file, not the machine
  const [{ path: place, message }] = parsed.error.issues;
  throw refuse(`${place.join('.') || 'the file'}: ${message}`);
}
