/** `npm run bench:plain`: the labs' headline cases beside long-running programs that share no code with the harness. */
import { spawn } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { RunOfSeries } from '../src/cli/lab/turn.ts';
import { type Arguments, nameList, seedOf } from '../src/cli/terminal/arguments.ts';
import { runTool } from '../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../src/cli/terminal/failure.ts';
import { LAUNCHER } from '../src/cli/terminal/launcher.ts';
import type { Backend, Kind } from '../src/contract.ts';
import { duration } from '../src/io/quantity.ts';
import { table } from '../src/io/table.ts';
import { discover } from '../src/kernel/registry.ts';
import { createRunId } from '../src/lab/measure/run-id.ts';
import { RunProcess } from '../src/lab/measure/turns.ts';
import { place } from '../src/machine/placement.ts';
import { readTopology } from '../src/machine/topology.ts';
import { summarize } from '../src/results/values/summary.ts';
import { pairedRatioText, SEED_FLAG, typicalOf } from './interleave.ts';

interface LabRun {
  readonly lab: string;
  /** A file of scenarios, which takes the place of the lab's name on the command line. */
  readonly file?: string;
  readonly section: string;
  /** Two, or the lab would not slice its trials. */
  readonly subjects: readonly string[];
  readonly backend: Backend;
  /** In the order of the subjects. */
  readonly programs: readonly ProgramSpec[];
}

interface ProgramSpec {
  readonly name: string;
  /** In bench/plain, without the extension. */
  readonly file: string;
  readonly env?: Readonly<Record<string, string>>;
}

interface Times {
  readonly labNs: readonly number[];
  readonly plainNs: readonly number[];
}

interface Program extends Disposable {
  sampleNs(): Promise<number>;
}

const RINGS = ['ring()', 'post-message'];
const MUTEXES = ['adaptive', 'futex'];
const registry = await discover();
const RUNS: readonly LabRun[] = [
  withPrograms('ringbuf', 'one-at-a-time', RINGS, ['ring', 'post-message']),
  withPrograms('ringbuf', 'event-loop', RINGS, ['ring-for-await', 'message-listener']),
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
const NAMES = [...new Set(RUNS.map(({ lab }) => lab))];
const ROUNDS = 10;

await runTool('bench:plain', 'compare the labs with plain, long-running programs', {
  usage: '[flags]',
  flags: { only: { type: 'list', what: `only these labs: ${NAMES.join(', ')}` }, seed: SEED_FLAG },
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
  const names = nameList('only', args.text('only') ?? NAMES.join(), NAMES);
  // The programs can pin their threads only on Linux.
  const cpus = process.platform === 'linux' ? place(readTopology(), 'cores', 2).cpus.map(String) : [];
  process.stdout.write(`Seed ${seed}. Time per operation in ${ROUNDS} rounds, about a minute per program.\n`);
  const rows = [['', 'lab', 'plain', 'lab / plain (95 % CI)']];
  for (const one of RUNS.filter(({ lab }) => names.includes(lab))) {
    const rounds: Times[] = [];
    for (let round = 0; round < ROUNDS; round++) rounds.push(await alternate(one, cpus, (seed + round) % 2 ** 31));
    for (const [at, { name }] of one.programs.entries()) {
      const lab = rounds.map(({ labNs }) => labNs[at]);
      const plain = rounds.map(({ plainNs }) => plainNs[at]);
      rows.push([name, duration(typicalOf(lab)), duration(typicalOf(plain)), pairedRatioText(lab, plain)]);
    }
  }
  process.stdout.write(`${table(rows, { columns: process.stdout.columns ?? 80 }).join('\n')}\n`);
  return EXIT.done;
}

/**
 * Runs the lab's default preset with the smallest budget, and samples the programs after each block: a shared machine changes
 * its speed within seconds.
 */
async function alternate(
  { lab, file = lab, section, subjects, backend, programs }: LabRun,
  cpus: readonly string[],
  seed: number,
): Promise<Times> {
  using stack = new DisposableStack();
  const out = stack.use(mkdtempDisposableSync(join(tmpdir(), 'crosscore-')));
  const running: Program[] = [];
  for (const program of programs) running.push(stack.use(await startProgram(program, cpus)));

  const cases = `--section ${section} --subjects ${subjects} --backend ${backend} --threads 2 --pin ${cpus.length > 0 ? 'cores' : 'none'}`;
  const flags = `${cases} --budget 5 --seed ${seed} --series ${createRunId()}`;
  const labRun = new RunProcess<RunOfSeries>(
    LAUNCHER,
    ['lab-turn', file, ...flags.split(' '), '--out', out.path],
    () => {},
  );
  stack.defer(() => labRun.tell('stop'));
  const samples = programs.map((): number[] => []);
  for (let hasBlock = await labRun.paused; hasBlock; ) {
    labRun.go();
    hasBlock = await labRun.paused;
    for (const [at, program] of running.entries()) samples[at].push(await program.sampleNs());
  }

  const { result, stderr } = await labRun.ended();
  const rows = result ? summarize(result.record)[0].rows : [];
  const labNs = subjects.map((subject) => {
    const ns = rows.find(({ cell }) => cell.subject === subject && cell.threads === 2)?.perOpNs;
    if (!ns) throw new Error(`The lab ${lab} has no result for ${subject} on two threads. ${stderr}`);
    return ns;
  });
  return { labNs, plainNs: samples.map(typicalOf) };
}

/** Resolves when the program is warm. It is suspended between samples. */
async function startProgram({ name, file, env }: ProgramSpec, cpus: readonly string[]): Promise<Program> {
  const path = join(import.meta.dirname, 'plain', `${file}.ts`);
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', path, ...cpus], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { ...process.env, ...env },
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const nextNs = async (): Promise<number> => {
    const { done, value } = await lines.next();
    if (done) throw new Error(`The program ${name} has ended.`);
    child.kill('SIGSTOP');
    return Number(value);
  };
  await nextNs();
  return {
    sampleNs() {
      child.kill('SIGCONT');
      child.stdin.write('\n');
      return nextNs();
    },
    [Symbol.dispose]: () => child.kill('SIGKILL'),
  };
}
