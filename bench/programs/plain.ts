/** `npm run bench:plain`: the labs' headline cases beside long-running programs that share no code with the harness. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Arguments, nameList, seedOf } from '../../src/cli/terminal/arguments.ts';
import { fromCaller } from '../../src/cli/terminal/caller-folder.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import type { Backend, Kind } from '../../src/contract.ts';
import { listed } from '../../src/io/counted.ts';
import { duration, percent } from '../../src/io/quantity.ts';
import { table } from '../../src/io/table.ts';
import { discover } from '../../src/kernel/registry.ts';
import { place } from '../../src/machine/placement.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { alternate, type CheckOptions, type Installation, type ProgramSpec, type Times } from './alternate.ts';
import { idiomTable, isAcceptable, MAX_IDIOM_ERROR, measureIdioms } from './idioms.ts';
import { pairedRatioText, SEED_FLAG, typicalOf } from './interleave.ts';
import { knownAnswers, MAX_ERROR } from './known-answers.ts';

interface LabRun {
  readonly lab: string;
  /** A file of scenarios, which takes the place of the lab's name on the command line. */
  readonly file?: string;
  readonly section: string;
  /** For `--param`, if the section has several cases of a subject. */
  readonly param?: string;
  /** Two, or the lab would not slice its trials. */
  readonly subjects: readonly string[];
  readonly backend: Backend;
  /** In the order of the subjects. */
  readonly programs: readonly ProgramSpec[];
}

const RINGS = ['ring()', 'post-message'];
const MUTEXES = ['adaptive', 'futex'];
const registry = await discover();
const RUNS: readonly LabRun[] = [
  withPrograms('ringbuf', 'one-at-a-time', RINGS, ['ring', 'post-message']),
  { ...withPrograms('ringbuf', 'integers', RINGS, ['ring-for-await', 'message-listener']), param: 'batch=1' },
  withBareLoops('ringbuf', 'one-at-a-time', 'ring', ['spsc-adaptive', 'spsc-cached'], 'wasm'),
  withPrograms('locks', 'choosing', ['mutex()', 'futex'], ['mutex']),
  withBareLoops('locks', 'contended', 'lock', MUTEXES, 'wasm'),
  withBareLoops('locks', 'contended', 'lock', MUTEXES, 'js'),
  withPrograms('counters', 'adding', ['counter()', 'counter(striped)'], ['counter']),
  withBareLoops('counters', 'adding', 'counter', ['per-thread', 'striped'], 'wasm'),
  withPrograms('barriers', 'own-cpu', ['barrier()', 'central'], ['barrier']),
  withBareLoops('barriers', 'own-cpu', 'barrier', ['dissemination', 'central'], 'wasm'),
  withBareLoops('structures', 'stack', 'stack', ['stack-futex', 'treiber-backoff'], 'wasm'),
  withScenarios(['padded', 'shared', 'hash', 'awaited']),
];
/** Each returns whether it has passed. */
const CHECKS = { 'known-answers': checkKnownAnswers, idioms: checkIdioms };
const CHECK_NAMES = Object.keys(CHECKS);
const LABS = [...new Set(RUNS.map(({ lab }) => lab))];
const ROUNDS = 10;

await runTool('bench:plain', 'compare the labs with plain, long-running programs', {
  usage: '[flags]',
  flags: {
    only: {
      type: 'list',
      what: `only these labs: ${LABS.join(', ')}; or the checks ${listed(CHECK_NAMES)}, which exit with 1 if a ratio is wrong`,
    },
    quick: { type: 'boolean', what: 'use the quick preset for those checks' },
    node: { type: 'string', what: 'the path of another Node.js executable' },
    project: {
      type: 'string',
      what: 'run the labs of the package that this project has installed, as Node.js 22 requires',
    },
    seed: SEED_FLAG,
  },
  run,
});

function withPrograms(lab: string, section: string, subjects: readonly string[], files: readonly string[]): LabRun {
  return { lab, section, subjects, backend: 'js', programs: files.map((file) => ({ name: file, file })) };
}

/** The fastest cases show the cost of a scenario's own loop most clearly. */
function withBareLoops(
  lab: string,
  section: string,
  kind: Kind,
  subjects: readonly string[],
  backend: Backend,
): LabRun {
  const found = registry.ofKind(kind).filter(({ spec }) => subjects.includes(spec.name));
  const programs = found.map(({ spec, path }) => ({
    name: `${spec.name}, ${backend}`,
    file: 'bare-loop',
    env: { SUBJECT: path, BACKEND: backend },
  }));
  return { lab, section, subjects: found.map(({ spec }) => spec.name), backend, programs };
}

function withScenarios(subjects: readonly string[]): LabRun {
  const programs = subjects.map((name) => ({
    name: `scenario ${name}`,
    file: 'scenario-loop',
    env: { SCENARIO: name },
  }));
  const file = join(import.meta.dirname, 'plain/_scenarios.ts');
  return { lab: 'own-scenarios', file, section: 'calls', subjects, backend: 'js', programs };
}

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0) throw new UsageError(`Expected only flags, found '${args.words[0]}': use --only.`);
  if (process.platform === 'win32') throw new UsageError('bench:plain needs SIGSTOP, which Windows lacks.');
  const seed = seedOf(args);
  const names = nameList('only', args.text('only') ?? LABS.join(), [...LABS, ...CHECK_NAMES]);
  const installation = installationOf(args);
  const runs = RUNS.filter(({ lab }) => names.includes(lab));
  if (runs.length > 0) await compareTimes(runs, seed, installation);
  const options = { ...installation, seed, isQuick: args.has('quick') };
  const verdicts: boolean[] = [];
  for (const [name, check] of Object.entries(CHECKS)) if (names.includes(name)) verdicts.push(await check(options));
  return verdicts.includes(false) ? EXIT.regression : EXIT.done;
}

async function checkKnownAnswers(options: CheckOptions): Promise<boolean> {
  process.stdout.write(`Seed ${options.seed}. The known answers take a few minutes.\n`);
  const { rows, error } = await knownAnswers(options);
  printTable(rows);
  process.stdout.write(`The worst ratio is off by ${percent(error - 1)}; the limit is ${percent(MAX_ERROR - 1)}.\n`);
  return error <= MAX_ERROR;
}

async function checkIdioms(options: CheckOptions): Promise<boolean> {
  process.stdout.write(`Seed ${options.seed}. The idioms take about two minutes.\n`);
  const results = await measureIdioms(options, pinnedCpus(1));
  printTable(idiomTable(results));
  const wrong = results.filter((result) => !isAcceptable(result)).map(({ name }) => name);
  process.stdout.write(`Off by over ${MAX_IDIOM_ERROR}x: ${wrong.join(', ') || 'none'}.\n`);
  return wrong.length === 0;
}

function installationOf(args: Arguments): Installation {
  const project = args.text('project');
  const node = fromCaller(args.text('node') ?? process.execPath);
  const launcher = project ? join(fromCaller(project), 'node_modules/crosscore/src/cli/crosscore.mjs') : LAUNCHER;
  const missing = [node, launcher].find((path) => !existsSync(path));
  if (missing) throw new UsageError(`${missing} does not exist. Check --node and --project.`);
  process.execArgv = []; // a forked lab would inherit this checkout's preload, which rejects Node.js 22
  return { node, launcher };
}

/** Each round runs the lab's default preset with the smallest budget. */
async function compareTimes(runs: readonly LabRun[], seed: number, installation: Installation): Promise<void> {
  const cpus = pinnedCpus(2);
  process.stdout.write(`Seed ${seed}. Time per operation in ${ROUNDS} rounds, about a minute per program.\n`);
  const rows = [['', 'lab', 'plain', 'lab / plain (95 % CI)']];
  for (const { lab: labName, file = labName, section, param, subjects, backend, programs } of runs) {
    const flags = `--section ${section} --backend ${backend} --pin ${cpus.length > 0 ? 'cores' : 'none'} --budget 5`;
    const rounds: Times[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const words = [
        file,
        ...flags.split(' '),
        ...(param ? ['--param', param] : []),
        '--seed',
        String((seed + round) % 2 ** 31),
      ];
      rounds.push(await alternate({ words, subjects, threads: 2, programs, cpus }, installation));
    }
    for (const [at, { name }] of programs.entries()) {
      const lab = rounds.map(({ labNs }) => labNs[at]);
      const plain = rounds.map(({ plainNs }) => plainNs[at]);
      rows.push([name, duration(typicalOf(lab)), duration(typicalOf(plain)), pairedRatioText(lab, plain)]);
    }
  }
  printTable(rows);
}

/** The programs can pin their threads only on Linux. */
function pinnedCpus(threads: number): string[] {
  return process.platform === 'linux' ? place(readTopology(), 'cores', threads).cpus.map(String) : [];
}

function printTable(rows: readonly (readonly string[])[]): void {
  process.stdout.write(`${table(rows, { columns: process.stdout.columns ?? 80 }).join('\n')}\n`);
}
