/** Runs a lab, and samples plain programs after each of its blocks: a shared machine changes its speed within seconds. */
import { spawn } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { RunOfSeries } from '../../src/cli/lab/turn.ts';
import { createRunId } from '../../src/lab/measure/run-id.ts';
import { RunProcess } from '../../src/lab/measure/turns.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { typicalOf } from './interleave.ts';

/** The Node.js of both sides, and the crosscore that runs the lab. */
export interface Installation {
  readonly node: string;
  readonly launcher: string;
}

export interface CheckOptions extends Installation {
  readonly isQuick: boolean;
  readonly seed: number;
}

interface Comparison {
  /** The lab and its flags. */
  readonly words: readonly string[];
  readonly subjects: readonly string[];
  readonly threads: number;
  /** They print their times in the order of the subjects. */
  readonly programs: readonly ProgramSpec[];
  /** The programs pin their threads to these. */
  readonly cpus: readonly string[];
}

export interface ProgramSpec {
  readonly name: string;
  /** In bench/programs/plain, without the extension. */
  readonly file: string;
  readonly nodeFlags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface Times {
  readonly labNs: readonly number[];
  readonly plainNs: readonly number[];
}

interface Program extends Disposable {
  sampleNs(): Promise<number[]>;
}

export async function alternate(
  { words, subjects, threads, programs, cpus }: Comparison,
  { node, launcher }: Installation,
): Promise<Times> {
  using stack = new DisposableStack();
  const out = stack.use(mkdtempDisposableSync(join(tmpdir(), 'crosscore-')));
  const running: Program[] = [];
  for (const program of programs) running.push(stack.use(await startProgram(program, cpus, node)));

  const flags = [
    '--subjects',
    subjects.join(),
    '--threads',
    String(threads),
    '--series',
    createRunId(),
    '--out',
    out.path,
  ];
  const labRun = new RunProcess<RunOfSeries>(launcher, ['lab-turn', ...words, ...flags], () => {}, node);
  stack.defer(() => labRun.tell('stop'));
  const samples: number[][] = [];
  for (let hasBlock = await labRun.paused; hasBlock; ) {
    labRun.go();
    hasBlock = await labRun.paused;
    const sample: number[] = [];
    for (const program of running) sample.push(...(await program.sampleNs()));
    samples.push(sample);
  }

  const { result, stderr } = await labRun.ended();
  // The programs were timed at every distance between the CPUs, so all the lab's trials count too.
  const record: RunFields | undefined = result?.record;
  const rows = record ? summarize(record)[0].rows : [];
  const labNs = subjects.map((subject) => {
    const ns = rows.find(({ cell }) => cell.subject === subject && cell.threads === threads)?.perOpNs;
    if (!ns) throw new Error(`The lab ${words[0]} has no result for ${subject}. ${stderr}`);
    return ns;
  });
  const plainNs = samples[0].map((_, at) => typicalOf(samples.map((sample) => sample[at])));
  return { labNs, plainNs };
}

/** Resolves when the program is warm. It is suspended between samples. */
async function startProgram(
  { name, file, nodeFlags = [], env }: ProgramSpec,
  cpus: readonly string[],
  node: string,
): Promise<Program> {
  const path = join(import.meta.dirname, 'plain', `${file}.ts`);
  const child = spawn(node, ['--disable-warning=ExperimentalWarning', ...nodeFlags, path, ...cpus], {
    stdio: ['pipe', 'pipe', 'inherit'],
    env: { ...process.env, ...env },
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const nextNs = async (): Promise<number[]> => {
    const { done, value } = await lines.next();
    if (done) throw new Error(`The program ${name} has ended.`);
    child.kill('SIGSTOP');
    return value.split(' ').map(Number);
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
