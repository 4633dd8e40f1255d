/** The protocols and their seeded bugs. The folders are the lists. */
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type SeededBug, withReplacements } from '../check/seeded-bug.ts';
import { PROJECT } from '../io/paths.mjs';
import '../kernel/loader/hooks.mjs';
import type { Protocol } from './protocol.ts';

/** A known way to get a protocol wrong, as a change of its file. `caughtBy` is a part of the failure's sentence without `checksRules`. */
export interface ProtocolBug extends Omit<SeededBug, 'of'> {
  /** Where the bug, or the rule that it breaks, is published. */
  readonly source: string;
  /** Among the scenarios of `scenarioOf`, those of this size show it soonest. `nemesis` does not use this hint. */
  readonly replicas: number;
}

export interface FoundProtocol {
  readonly path: string;
  readonly protocol: Protocol;
  readonly bugs: readonly ProtocolBug[];
}

const FOLDER = join(PROJECT, 'src/replication');

/** Files that begin with `_` are helpers. */
export function findProtocols(): Promise<FoundProtocol[]> {
  const names = globSync('protocols/[a-z]*.ts', { cwd: FOLDER }).map((path) => basename(path));
  return Promise.all(
    names.sort().map(async (name) => {
      const [path, bugs] = [join(FOLDER, 'protocols', name), join(FOLDER, 'bugs', name)];
      return {
        path,
        protocol: await load<Protocol>(path),
        bugs: existsSync(bugs) ? await load<ProtocolBug[]>(bugs) : [],
      };
    }),
  );
}

/** @throws Error if the bug's text no longer occurs in the protocol. */
export async function withProtocolBug({ path }: FoundProtocol, { name, replace }: ProtocolBug): Promise<Protocol> {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-bug-'));
  try {
    const broken = join(folder, basename(path));
    writeFileSync(broken, withReplacements(path, readFileSync(path, 'utf8'), name, replace));
    return await load<Protocol>(broken);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function load<Exported>(path: string): Promise<Exported> {
  return (await import(pathToFileURL(path).href)).default;
}
