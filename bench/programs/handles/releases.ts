/** `npm run bench:handles -- --against`: the time and peak memory of small programs, with this build and with older packages. */
import { spawnSync } from 'node:child_process';
import { type Arguments, nameList, pathList, seedOf } from '../../../src/cli/terminal/arguments.ts';
import { fromCaller } from '../../../src/cli/terminal/caller-folder.ts';
import { EXIT, UsageError } from '../../../src/cli/terminal/failure.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { duration, times } from '../../../src/io/quantity.ts';
import { table } from '../../../src/io/table.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { GROUPS, Installation, type Program, ProgramFailure } from './installation.ts';
import type { Costs } from './programs/_main.ts';
import { isRegression, MAX_RATIO, MAX_ROUNDS, MIN_ROUNDS, medianCosts } from './regressions.ts';

export const RELEASE_FLAGS = {
  against: { type: 'list', what: 'instead, compare this build with the packages installed in these folders' },
  only: { type: 'list', what: `with --against: only these programs, or groups: ${GROUPS.join(', ')}` },
  node: { type: 'string', what: 'with --against: path of the Node.js that runs the programs' },
} as const;

interface Row {
  readonly name: string;
  readonly current: Costs;
  readonly older: readonly Costs[];
}

export async function compareReleases(args: Arguments): Promise<number> {
  const seed = seedOf(args);
  const folders = pathList(args.text('against'));
  if (folders.length === 0) throw new UsageError('Name the folder of an older package with --against.');
  const node = fromCaller(args.text('node') ?? process.execPath);
  const nodeVersion = versionOf(node);
  using stack = new DisposableStack();
  const installations = [PROJECT, ...folders].map((folder) => stack.use(new Installation(folder, node)));

  const rows: Row[] = [];
  try {
    const programs = await selectPrograms(installations[0], args.text('only'));
    const random = createRandom(seed);
    print(
      `Node.js ${nodeVersion}, seed ${seed}. Medians of ${MIN_ROUNDS} to ${MAX_ROUNDS} processes, in random order.`,
    );
    for (const program of programs) {
      process.stderr.write(`${rows.length + 1}/${programs.length} ${program.name}\n`);
      const [current, ...older] = await medianCosts(installations, random, (version) => version.measure(program));
      rows.push({ name: program.name, current, older });
    }
  } catch (error) {
    if (!(error instanceof ProgramFailure)) throw error;
    process.stderr.write(`${error.message}\n`);
    return EXIT.incorrect;
  }

  const versions = installations.slice(1).map(({ version }) => version);
  return report(rows, versions);
}

function versionOf(node: string): string {
  const { status, stdout } = spawnSync(node, ['--print', 'process.versions.node'], { encoding: 'utf8' });
  if (status !== 0) throw new UsageError(`Cannot run ${node}. Give --node the path of a Node.js executable.`);
  return stdout.trim();
}

async function selectPrograms(installation: Installation, only: string | undefined): Promise<Program[]> {
  const programs = (await Promise.all(GROUPS.map((group) => installation.programsOf(group)))).flat();
  if (only === undefined) return programs;
  const selected = nameList('only', only, [...GROUPS, ...programs.map(({ name }) => name)]);
  return programs.filter(({ group, name }) => selected.includes(group) || selected.includes(name));
}

/** Returns the exit code. */
function report(rows: readonly Row[], versions: readonly string[]): number {
  let exitCode: number = EXIT.done;
  for (const [at, version] of versions.entries()) {
    const names = rows.filter(({ current, older }) => isRegression(current, older[at])).map(({ name }) => name);
    print(`More than ${MAX_RATIO}x the time or memory of ${version}: ${names.join(', ') || 'no program'}.`);
    if (names.length > 0) exitCode = EXIT.regression;
  }

  const printTable = (title: string, cost: keyof Costs, format: (value: number) => string): void => {
    const header = [title, 'this build', ...versions.flatMap((version) => [version, 'ratio'])];
    const lines = rows.map(({ name, current, older }) => [
      name,
      format(current[cost]),
      ...older.flatMap((costs) => [format(costs[cost]), times(current[cost] / costs[cost])]),
    ]);
    print(`\n${table([header, ...lines]).join('\n')}`);
  };
  printTable('Time per operation', 'timeNs', duration);
  printTable('Peak memory, MiB', 'peakKib', (kib) => (kib / 1024).toFixed(0));
  return exitCode;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
