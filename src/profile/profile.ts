/** Profiles a program: runs it, and works out where its CPUs went. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { isatty } from 'node:tty';
import { readQuota } from '../library/cgroups/quota.ts';
import { liveRead } from '../machine/read.ts';
import { readAllowed } from '../machine/topology/allowed.ts';
import type { Machine } from './analyse/account.ts';
import type { Analysis } from './analyse/analyse.ts';
import type { Timeline } from './analyse/timeline.ts';
import { CannotStart, type Exit } from './record/process-group.ts';
import { type Program, programAndScript } from './record/program.ts';
import { type Recording, type RecordOptions, record } from './record/record.ts';

/** What `--json` prints. It adds `files`, with the paths of the `page` and the `trace`. */
export interface ProgramProfile extends Omit<Analysis, 'timeline'> {
  readonly schema: 'program-profile';
  readonly schemaVersion: '1.3';
  /** The program and its script, without their arguments. */
  readonly command: readonly string[];
  readonly machine: Machine;
  /** Null if the profiler had to end the program. */
  readonly exit: Exit | null;
}

export interface ProfileOptions extends Pick<RecordOptions, 'output' | 'stop'> {
  /** As typed. */
  readonly words: readonly string[];
  /** Present if the run is to be repeated on one CPU. It is called before that run. */
  readonly onBaseline: (() => void) | undefined;
}

/** @throws CannotStart */
export async function profileProgram(
  program: Program,
  { words, output, stop, onBaseline }: ProfileOptions,
): Promise<{ profile: ProgramProfile; timeline: Timeline | null }> {
  const allowed = readAllowed(liveRead).cpus;
  const machine = { cpus: allowed?.length ?? availableParallelism(), quota: readQuota(liveRead) };
  const folder = temporaryFolder();
  try {
    // The second run needs the same input.
    const chunks: Buffer[] = [];
    const keepsInput = onBaseline !== undefined && !isatty(0);
    if (keepsInput) process.stdin.on('data', (chunk: Buffer) => chunks.push(chunk));
    // The analysis loads while the program starts, when a CPU is free.
    const [recording, { analyse }] = await Promise.all([
      record(program, { folder, input: keepsInput ? process.stdin : 'inherit', output, stop }),
      import('./analyse/analyse.ts'),
    ]);
    if (keepsInput) process.stdin.destroy();

    let baseline: Recording | undefined;
    if (onBaseline && !stop.aborted && recording.profiles.size > 0) {
      onBaseline();
      const options = {
        folder: join(folder, 'baseline'),
        input: Readable.from(chunks),
        output: ['ignore', 'ignore'],
        stop,
      } as const;
      mkdirSync(options.folder);
      baseline = await recordOnOneCpu(program, options, allowed?.[0] ?? 0);
    }
    const { timeline, ...analysis } = analyse(recording, machine, baseline);
    const scripts = recording.events.thread.flatMap(({ threadId, script }) => (threadId === 0 && script) || []);
    const command = programAndScript(words, program.cwd, scripts);
    const exit = recording.exit ?? null;
    return {
      profile: { schema: 'program-profile', schemaVersion: '1.3', command, machine, exit, ...analysis },
      timeline,
    };
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** A process inherits the affinity of the thread that starts it, which `record` does before it first waits. */
async function recordOnOneCpu(program: Program, options: RecordOptions, cpu: number): Promise<Recording> {
  const { pinThread } = await import('../machine/threads/pin-thread.ts');
  const { pinned, reason, unpin } = pinThread(cpu);
  if (!pinned) throw new CannotStart(`Cannot run the program on one CPU. ${reason}`);
  try {
    return record(program, options);
  } finally {
    unpin();
  }
}

function temporaryFolder(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'crosscore-profile-'));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new CannotStart(`Cannot write the samples to ${tmpdir()} (${code}). Set TMPDIR to another folder.`);
  }
}
