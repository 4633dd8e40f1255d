/** `npm run student-pack`: writes archives for laptops without a network. */

import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, posix } from 'node:path';
import { promisify } from 'node:util';
import { labPaths } from '../../src/cli/lab/gallery.ts';
import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { type Flags, knownName } from '../../src/cli/terminal/arguments.ts';
import { fromCaller, toCaller } from '../../src/cli/terminal/caller-folder.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { Output } from '../../src/cli/terminal/output.ts';
import { Progress } from '../../src/cli/terminal/progress.ts';
import { writableFolder } from '../../src/cli/terminal/writable-folder.ts';
import { writeIndex } from '../../src/compare/index-page/write-index.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { writeArchive } from './archive.ts';
import { type Entry, entriesIn, launcherEntries, packageEntries, projectEntries } from './contents.ts';
import { installFor } from './install.ts';
import { type Manifest, studentManifest } from './manifest.ts';
import { PLATFORMS } from './platforms.ts';

const FLAGS = {
  out: { type: 'string', what: 'folder for the archives (default student-pack/)' },
} as const satisfies Flags;

const NAMES = Object.keys(PLATFORMS);
await runTool('student-pack', 'write archives with which laptops run labs and exercises without a network', {
  usage: '[PLATFORM…] [flags]',
  flags: FLAGS,
  notes: [
    `Platforms: ${NAMES.join(', ')}. Without one, an archive is written for each. Each has its own Node.js. npm downloads the packages of platforms that it has not seen yet.`,
  ],
  run,
});

async function run(args: Arguments): Promise<number> {
  const asked = args.words.map((word) => knownName('platform', word, NAMES));
  const names = asked.length > 0 ? [...new Set(asked)] : NAMES;
  const npm = process.env.npm_execpath;
  if (npm === undefined)
    throw new UsageError('Expected to be started by npm, found another program: write npm run student-pack.');
  const out = writableFolder(fromCaller(args.text('out') ?? join(PROJECT, 'student-pack')));
  const stop = new AbortController();
  const output = new Output(false, stop);
  const folder = await mkdtemp(join(tmpdir(), 'crosscore-pack-'));
  try {
    await output.interruptible(() => writePacks(names, { npm, out, folder, output, signal: stop.signal }), 'archives');
    return EXIT.done;
  } catch (error) {
    if (stop.signal.aborted) return EXIT.interrupted;
    throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

interface Settings {
  readonly npm: string;
  readonly out: string;
  /** For temporary files. */
  readonly folder: string;
  readonly output: Output;
  readonly signal: AbortSignal;
}

async function writePacks(names: readonly string[], { npm, out, folder, output, signal }: Settings): Promise<void> {
  const project = JSON.parse(readFileSync(join(PROJECT, 'package.json'), 'utf8')) as Manifest;
  const manifest = studentManifest(project);
  const lockFile = join(PROJECT, 'package-lock.json');
  const progress = new Progress(process.stderr);
  progress.step(0, names.length, 'building the package');
  const prepared = await Promise.all([packedEntries(npm, signal), reportEntries(folder, signal)]);
  const common = [
    {
      name: 'package.json',
      text: `${JSON.stringify(manifest, null, 2)}
`,
    },
    ...new Map(prepared.flat().map((entry) => [entry.name, entry])).values(), // both have the gallery's results
  ];
  for (const [i, name] of names.entries()) {
    progress.step(i, names.length, `writing crosscore-${name}.zip`);
    const platform = PLATFORMS[name];
    const installed = join(folder, name);
    mkdirSync(installed);
    await installFor(platform, { folder: installed, manifest, lockFile, npm }, project.devDependencies.node, signal);
    const path = join(out, `crosscore-${name}.zip`);
    const entries = [...launcherEntries(platform), ...common, ...packageEntries(platform, installed)];
    await writeArchive(path, 'crosscore', entries, signal);
    rmSync(installed, { recursive: true });
    progress.end();
    output.line(`${toCaller(path)}  ${Math.round(statSync(path).size / 1e6)} MB, ${entries.length} files`);
  }
}

/** npm builds the package first, and compiles its kernels. */
async function packedEntries(npm: string, signal: AbortSignal): Promise<Entry[]> {
  const pack = [npm, 'pack', '--dry-run', '--json', '--foreground-scripts=false', '--ignore-scripts=false'];
  const { stdout } = await promisify(execFile)(process.execPath, pack, { cwd: PROJECT, signal, maxBuffer: 2 ** 24 });
  return projectEntries(PROJECT, stdout);
}

/** The gallery with its pages, for students whose machine is too noisy. */
async function reportEntries(folder: string, signal: AbortSignal): Promise<Entry[]> {
  const paths = labPaths();
  for (const path of paths) {
    mkdirSync(join(folder, dirname(path)), { recursive: true });
    copyFileSync(join(PROJECT, path), join(folder, path));
  }
  // Drawing takes a second per page, so several processes share it.
  const processes = Math.min(4, availableParallelism());
  const shares = Array.from({ length: processes }, (_, i) => paths.filter((_, at) => at % processes === i));
  const draw = (share: readonly string[]) => {
    const files = share.map((path) => join(folder, path));
    return promisify(execFile)(process.execPath, [LAUNCHER, 'report', ...files], {
      signal,
    });
  };
  await Promise.all(shares.map(draw));
  const reports = join(folder, 'reports');
  writeIndex(
    reports,
    paths.map((path) => posix.relative('reports', path)),
  );
  return entriesIn(folder, 'reports');
}
