/** Runs one submission in a process of its own, under Node's permission model. This guards against accidents, not attacks. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { moduleUrl, PROJECT } from '../../io/paths.mjs';
import type { Effort, Outcome } from '../exercise.ts';
import type { FoundExercise } from '../find.ts';
import { type Limits, MAX_SLOWDOWN, memorySentence } from '../judge.ts';
import type { Attempt, StageGrade, Status } from './grade.ts';
import type { Submitted } from './submission.ts';

export interface ProcessOptions {
  readonly effort: Effort;
  readonly limits: Limits;
  readonly signal: AbortSignal;
}

/** What the process is told. */
export interface ProcessRequest extends Omit<ProcessOptions, 'signal'> {
  /** That of the exercise. */
  readonly folder: string;
  /** The names of those to run. */
  readonly stages: readonly string[];
  readonly path: string;
}

export type ProcessReport =
  | ({ readonly kind: 'stage'; readonly verdict: Outcome['verdict'] } & Omit<StageGrade, 'status'>)
  /** `failingMs`: the duration of the trial that failed, if a timeout can be the reason. */
  | { readonly kind: 'done'; readonly cpuSeconds: number; readonly failingMs: number }
  | { readonly kind: 'error'; readonly message: string };

export interface Run extends Attempt {
  /** It failed in a trial so long that a timeout on the clock may have ended it. */
  readonly mayHaveTimedOut?: boolean;
}

/** Less than the time after which real threads count as hanging. */
const MIN_TIMEOUT_MS = 2000;
const START_SECONDS = 60;
const MAX_STDERR_CHARACTERS = 20_000;
const STATUSES = { pass: 'passed', fail: 'failed', unknown: 'inconclusive' } as const;
/** How V8 ends a process that cannot allocate, or whose array has grown beyond its maximum size. */
const OUT_OF_MEMORY =
  /heap out of memory|Fatal JavaScript (?:invalid size|out of memory)|invalid (?:array|table) (?:length|size)/i;

/** An attempt in which only `tried` were tried. */
export function attemptOf(
  found: FoundExercise,
  status: Status,
  message: string,
  tried: readonly StageGrade[] = [],
): Attempt {
  const stages = found.exercise.rungs.map(
    ({ name }, at): StageGrade => tried[at] ?? { name, status: 'not tried', message: '' },
  );
  return { status, message, stages, cpuSeconds: null };
}

/** Never throws. @param submitted - `null`: the reference solution. */
export async function runSubmission(
  found: FoundExercise,
  submitted: Submitted | null,
  options: ProcessOptions,
): Promise<Run> {
  let temporary: string | null = null;
  try {
    temporary = realpathSync(mkdtempSync(join(tmpdir(), 'crosscore-grade-')));
    // One level down, so that no `../src/` of a checkout is found beside it.
    const copy = join(temporary, 'submission');
    for (const [path, text] of submitted?.files ?? []) {
      mkdirSync(dirname(join(copy, path)), { recursive: true });
      writeFileSync(join(copy, path), text);
    }
    const run = await inProcess(found, submitted ? join(copy, submitted.main) : found.solution, temporary, options);
    const plain = (text: string): string => text.replaceAll(join(copy, '/'), '');
    const stages = run.stages.map((stage) => ({ ...stage, message: plain(stage.message) }));
    return { ...run, message: plain(run.message), stages };
  } catch (error) {
    return attemptOf(found, 'error', `The grader could not start: ${(error as Error).message}`);
  } finally {
    if (temporary !== null) rmSync(temporary, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function inProcess(
  found: FoundExercise,
  path: string,
  temporary: string,
  { effort, limits, signal }: ProcessOptions,
): Promise<Run> {
  const stages = found.exercise.rungs.map(({ name }) => name);
  const request: ProcessRequest = { folder: found.folder, stages, path, effort, limits };
  const child = fork(moduleUrl(new URL('./grade-worker.ts', import.meta.url)), [JSON.stringify(request)], {
    execArgv: ['--no-warnings', '--permission', '--allow-worker', ...readable(found, temporary)],
    cwd: temporary,
    env: {}, // the teacher's may hold secrets
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const kill = (): unknown => child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  // The process ends a stage by itself, unless it hangs as a whole.
  const timeout = setTimeout(kill, (START_SECONDS + MAX_SLOWDOWN * limits.seconds) * 1000);
  let stderr = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk).slice(-MAX_STDERR_CHARACTERS);
  });
  const tried: StageGrade[] = [];
  let last = null as Exclude<ProcessReport, { kind: 'stage' }> | null;
  child.on('message', (report: ProcessReport) => {
    timeout.refresh();
    if (report.kind === 'stage') {
      const { name, verdict, message, trace } = report;
      tried.push({ name, status: STATUSES[verdict], message, ...(trace && { trace }) });
    } else {
      last = report;
      kill();
    }
  });
  try {
    const [code, killedBy] = await once(child, 'close');
    if (last?.kind === 'done')
      return {
        ...decided(found, tried),
        cpuSeconds: last.cpuSeconds,
        mayHaveTimedOut: last.failingMs >= MIN_TIMEOUT_MS,
      };
    // A terminal sends Ctrl-C to this process and to that one.
    if (signal.aborted || killedBy === 'SIGINT') return attemptOf(found, 'interrupted', '');
    const stage = found.exercise.rungs[tried.length];
    if (last === null && stage && OUT_OF_MEMORY.test(stderr)) {
      const message = `${basename(path)}: ${memorySentence(limits.memoryMb)}`;
      return decided(found, [...tried, { name: stage.name, status: 'failed', message }]);
    }
    const [said = ''] = /^\w*Error\b.*/m.exec(stderr) ?? [];
    const reason = last?.message ?? `its process ended with ${killedBy ?? `exit code ${code}`}. ${said}`.trimEnd();
    return attemptOf(found, 'error', `The grader failed: ${reason}`, tried);
  } finally {
    clearTimeout(timeout);
    signal.removeEventListener('abort', kill);
  }
}

function decided(found: FoundExercise, tried: readonly StageGrade[]): Attempt {
  const worst =
    tried.find(({ status }) => status === 'inconclusive') ?? tried.find(({ status }) => status === 'failed');
  if (!worst) return attemptOf(found, 'passed', '', tried);
  return attemptOf(found, worst.status as Status, `${worst.name}: ${worst.message}`, tried);
}

/** crosscore with its dependencies, the exercise, the submission, and what describes the CPUs. */
function readable({ folder }: FoundExercise, temporary: string): string[] {
  const own = ['src', 'labs', 'bench', 'dist', 'package.json'].map((name) => join(PROJECT, name));
  const packages: string[] = [];
  for (const start of [PROJECT, folder])
    for (let at = start; dirname(at) !== at; at = dirname(at)) packages.push(join(at, 'node_modules'));
  // A teacher's exercises may share modules.
  const paths = [...own, ...packages, dirname(folder), temporary, '/sys/devices/system', '/proc/self/status'];
  const real = paths.filter((path) => existsSync(path) && !path.startsWith('/proc/')).map((path) => realpathSync(path));
  return [...new Set([...paths, ...real])].map((path) => `--allow-fs-read=${path}`);
}
