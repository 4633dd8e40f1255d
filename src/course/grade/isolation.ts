/** Runs a student's code in a process of its own, under Node's permission model. This guards against accidents, not attacks. */
import { type ChildProcess, fork } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { moduleUrl, PROJECT } from '../../io/paths.mjs';
import type { FoundExercise } from '../find.ts';

const MAX_STDERR_CHARACTERS = 20_000;
/** How V8 ends a process that cannot allocate, or whose array has grown beyond its maximum size. */
const OUT_OF_MEMORY =
  /heap out of memory|Fatal JavaScript (?:invalid size|out of memory)|invalid (?:array|table) (?:length|size)/i;

export interface IsolatedProcess {
  readonly child: ChildProcess;
  ranOutOfMemory(): boolean;
  /** Says why it ended without a result. */
  endText(): string;
}

/**
 * Calls `use` with a temporary folder that has these files, and removes it afterwards.
 *
 * @param files - by relative paths that stay inside their folder.
 */
export async function withCopy<Result>(
  files: Iterable<readonly [string, string | Buffer]>,
  use: (copy: string) => Promise<Result>,
): Promise<Result> {
  const temporary = realpathSync(mkdtempSync(join(tmpdir(), 'crosscore-grade-')));
  try {
    // One level down, so that no `../src/` of a checkout is found beside it.
    const copy = join(temporary, 'submission');
    for (const [path, content] of files) {
      mkdirSync(dirname(join(copy, path)), { recursive: true });
      writeFileSync(join(copy, path), content);
    }
    return await use(copy);
  } finally {
    rmSync(temporary, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** @param request - the module finds it as JSON in its first argument. @param copy - from `withCopy`. */
export function forkIsolated(module: URL, request: object, found: FoundExercise, copy: string): IsolatedProcess {
  const temporary = dirname(copy);
  const child = fork(moduleUrl(module), [JSON.stringify(request)], {
    execArgv: ['--no-warnings', '--permission', '--allow-worker', ...readable(found, temporary)],
    cwd: temporary,
    env: {}, // the teacher's may hold secrets
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    serialization: 'advanced',
  });
  let stderr = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk).slice(-MAX_STDERR_CHARACTERS);
  });
  return {
    child,
    ranOutOfMemory: () => OUT_OF_MEMORY.test(stderr),
    endText() {
      const [said = ''] = /^\w*Error\b.*/m.exec(stderr) ?? [];
      return `its process ended with ${child.signalCode ?? `exit code ${child.exitCode}`}. ${said}`.trimEnd();
    },
  };
}

/** crosscore with its dependencies, the exercise, the submission, and what describes the CPUs and their load. */
function readable({ folder }: FoundExercise, temporary: string): string[] {
  const own = ['src', 'labs', 'bench', 'dist', 'package.json'].map((name) => join(PROJECT, name));
  const packages: string[] = [];
  for (const start of [PROJECT, folder])
    for (let at = start; dirname(at) !== at; at = dirname(at)) packages.push(join(at, 'node_modules'));
  // A teacher's exercises may share modules.
  const paths = [
    ...own,
    ...packages,
    dirname(folder),
    temporary,
    '/sys/devices/system',
    '/proc/self/status',
    '/proc/stat',
  ];
  const real = paths.filter((path) => existsSync(path) && !path.startsWith('/proc/')).map((path) => realpathSync(path));
  return [...new Set([...paths, ...real])].map((path) => `--allow-fs-read=${path}`);
}
