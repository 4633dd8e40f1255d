/** Test programs for a user's adapter, and what their threads can do. */
import type { CreateOptions, MethodName, Methods, OpenOptions, OptOut } from '../../../user-modules/adapter.ts';
import { MAX_BUFFERS } from '../memory.ts';
import { perThread, running } from '../running.ts';
import type { Self } from '../scenario.ts';
import { MAX_STALL_US } from '../timeouts.ts';

export interface Program {
  readonly name: string;
  /** Whether `--quick` runs it. */
  readonly isQuick: boolean;
  readonly options?: Partial<Omit<CreateOptions, 'threads'>>;
  readonly threads: readonly ProgramThread[];
  /** The key with which an adapter skips it. */
  readonly optOut?: OptOut;
  /** Whether `open` is interleaved with the calls of other threads. */
  readonly opensLate?: boolean;
  /** The thread whose calls overlap. */
  readonly overlapping?: number;
  /** Whether a run may end with blocked threads. */
  readonly mayBlock?: boolean;
  /** Gets each thread's result. Returns a sentence if they are wrong. */
  readonly verify?: (results: readonly unknown[]) => string | undefined;
  /** Likewise, for results that are suspicious but may be correct. */
  readonly remark?: (results: readonly unknown[]) => string | undefined;
  /** What a data race on the program's own data means. */
  readonly race?: (first: number, second: number) => string;
}

export interface ProgramThread {
  readonly role?: OpenOptions['role'];
  readonly run: (object: Methods, self: Self) => Promise<unknown>;
}

/** The buffers of a program's own data, which the object must protect, and of its counters. */
export const DATA_BUFFER = MAX_BUFFERS - 1;
const GHOST_BUFFER = MAX_BUFFERS - 2;

/** The name of a program's thread in the scenario. */
export function threadName(thread: number): string {
  return `thread ${thread}`;
}

const lastCall = perThread(() => ({ isAsync: false }));

/** Calls the object, and shows the call in traces. @param shown - in place of the arguments. */
export async function call(
  object: Methods,
  method: MethodName,
  args: readonly unknown[] = [],
  shown?: readonly number[],
): Promise<unknown> {
  const thread = running();
  thread.onMark?.({ call: method, args: shown ?? args.filter((one) => typeof one === 'number') });
  const returned = Reflect.apply(object[method], object, args);
  lastCall().isAsync = returned instanceof Promise;
  const result = await returned;
  thread.onMark?.({ returned: result });
  return result;
}

/** Plain accesses to the program's data. */
export function readData(index: number): number {
  return running().perform({ kind: 'read', cell: running().cellAt(DATA_BUFFER, 4 * index, 4) });
}

export function writeData(index: number, value: number): void {
  running().perform({ kind: 'write', cell: running().cellAt(DATA_BUFFER, 4 * index, 4), value });
}

/** Increments the program's data atomically, which orders the threads as a join would. Returns the old value. */
export function incrementData(index: number): number {
  return running().perform({ kind: 'add', cell: running().cellAt(DATA_BUFFER, 4 * index, 4), value: 1 });
}

/**
 * Adds to the program's counter, which orders nothing, and returns its old value.
 *
 * @param when - `early`: together with the thread's last step; `late`: other threads may run first.
 * @param text - shows the step in traces.
 */
export function count(amount: number, when: 'early' | 'late', text?: string): number {
  const cell = running().cellAt(GHOST_BUFFER, 0, 4);
  return running().perform({ kind: 'ghost', cell, value: amount, operand: Number(when === 'late'), detail: text });
}

/** Starts `second` without awaiting `first`. The run ends unless the first call returns a promise. */
export function overlap<T>(first: () => Promise<T>, second = first): Promise<T[]> {
  const started = first();
  if (!lastCall().isAsync) skip();
  running().perform({ kind: 'note', detail: 'overlaps' });
  return Promise.all([started, second()]);
}

/** Takes longer than the timeouts of the other threads. */
export function stall(): void {
  running().perform({ kind: 'stall' });
}

/** Continues when all other threads are blocked without a timeout. If they never are, the run ends. */
export function untilOthersBlock(): void {
  if (running().perform({ kind: 'stall', operand: 1 }) === 0) skip();
}

type Unnamed = Omit<Program, 'name' | 'isQuick'>;

export const GIVES_UP = 'what follows a call that gives up after a timeout';

export function openedLate(program: Unnamed): Program {
  return { ...program, name: 'a late open()', isQuick: true, opensLate: true, optOut: 'lateOpen' };
}

/** For a program with a `stall`. A call may give up by throwing. */
export function withSlowThread(who: string, program: Unnamed): Program {
  const threads = program.threads.map(
    (thread): ProgramThread => ({
      ...thread,
      run(object, self) {
        running().allowSpinning(MAX_STALL_US);
        return thread.run(object, self).catch(() => skip(GIVES_UP));
      },
    }),
  );
  return { ...program, name: `a slow ${who}`, isQuick: true, threads, optOut: 'slowThreads' };
}

/** The same with one thread that stalls before it begins. */
export function startingSlowly(who: string, slow: number, program: Unnamed): Program {
  const thread = program.threads[slow];
  const run: ProgramThread['run'] = (object, self) => {
    stall();
    return thread.run(object, self);
  };
  return withSlowThread(who, { ...program, threads: program.threads.with(slow, { ...thread, run }) });
}

/** For a program in which one thread uses `overlap`. The object may reject that by throwing. */
export function withOverlap(calls: string, overlapping: number, program: Unnamed): Program {
  const thread = program.threads[overlapping];
  const run: ProgramThread['run'] = (object, self) =>
    thread.run(object, self).catch(() => skip('overlapping calls that the object rejects with an error'));
  const threads = program.threads.with(overlapping, { ...thread, run });
  return {
    ...program,
    name: `overlapping ${calls}, if async`,
    isQuick: true,
    threads,
    overlapping,
    optOut: 'overlappingCalls',
  };
}

/** Ends the run without a verdict. @param untried - for the report. */
export function skip(untried?: string): void {
  running().perform({ kind: 'skip', detail: untried });
}

/** Ends the run as failed. */
export function violate(sentence: string): void {
  running().perform({ kind: 'violation', detail: sentence });
}
