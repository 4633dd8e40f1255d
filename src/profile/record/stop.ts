/** Stops a running program: asks each thread where it is, then ends them all so that their profiles are written. */
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type EventLog, type StateEvent, type ThreadEvent, threadKey } from './events.ts';
import { type KernelWait, kernelWait } from './kernel-wait.ts';
import { heldSignals, type ProcessGroup, signalProcess } from './process-group.ts';
import { childrenOf, descendantsOf } from './process-tree.ts';
import { isOfPackage } from './program.ts';

export interface StoppedThread {
  readonly thread: ThreadEvent;
  /** Undefined if the thread did not answer. */
  readonly state: StateEvent | undefined;
  /** A little later. Threads answer at different moments, so only what holds both times was true of all at once. */
  readonly laterState: StateEvent | undefined;
  /** Undefined if the thread was running, or without Linux. */
  readonly kernelWait: KernelWait | undefined;
}

export interface StopRequest {
  readonly group: ProcessGroup;
  readonly log: EventLog;
  readonly signal: NodeJS.Signals;
  readonly ranMs: number;
  /** The profiles that are written by now, by `threadKey`. */
  profiles(): ReadonlyMap<string, unknown>;
}

const ANSWER_MS = 1500;
const MAX_REPEATS = 3;
/** Longer than the watchdog's pause. */
const REQUEST_MS = 100;
/** How long a program that handles the signal may take to shut down. */
const SHUTDOWN_MS = 3000;
const WRITE_MS = 5000;
/** A longer run has larger profiles. */
const WRITE_SHARE = 0.1;
const POLL_MS = 10;

/** Returns where the threads were, and whether the program has then shut down by itself. */
export async function stopProgram(request: StopRequest): Promise<{ threads: StoppedThread[]; hasShutDown: boolean }> {
  const { group } = request;
  const stopped = await describe(request);
  const mains = stopped.filter(({ thread }) => thread.threadId === 0);
  group.include(mains.map(({ thread }) => thread.pid));

  const handling = mains.filter(({ state }) => state?.handlesSignal).map(({ thread }) => thread);
  if (handling.length > 0) {
    // The signal ends the other processes at once, so they write their samples first.
    await finish(
      stopped.filter(({ thread }) => !handling.some(({ pid }) => pid === thread.pid)),
      request,
    );
    await sendSignal(mains, request);
    await until(() => group.hasExited && !handling.some(isAlive), SHUTDOWN_MS);
  }
  // A launcher such as npx or tsx always listens, so its exit says nothing about the program.
  const isHandledByProgram = handling.length === mains.length || handling.some(({ script }) => !isOfPackage(script));
  const hasShutDown = group.hasExited && isHandledByProgram;

  await finish(stopped, request);
  group.signal('SIGKILL');
  // These may have left the group.
  for (const { thread } of mains) if (isAlive(thread)) signalProcess(thread.pid, 'SIGKILL');
  return { threads: stopped, hasShutDown };
}

/** Waits until the processes of these threads stand still, and their workers have written their samples. */
async function finish(stopped: readonly StoppedThread[], request: StopRequest): Promise<void> {
  const { log, ranMs } = request;
  const answering = stopped.filter(({ state }) => state !== undefined).map(({ thread }) => thread);
  const pids = answering.filter(({ threadId }) => threadId === 0).map(({ pid }) => pid);
  const isDone = (): boolean => {
    log.update();
    const finished = new Set(log.events.finished.map(threadKey));
    return running(answering, request).every((thread) => !pids.includes(thread.pid) || finished.has(threadKey(thread)));
  };
  if (isDone()) return;
  log.request({ inMain: `finish([${pids}])` });
  await until(isDone, WRITE_MS + WRITE_SHARE * ranMs);
}

/** Gives every process the signal, as a terminal or a supervisor does. */
async function sendSignal(mains: readonly StoppedThread[], { group, log, signal }: StopRequest): Promise<void> {
  const pids = mains.map(({ thread }) => thread.pid);
  if (process.platform === 'win32') {
    const unhandled = mains.filter(({ state }) => !state?.handlesSignal);
    for (const { thread } of unhandled) signalProcess(thread.pid, 'SIGKILL');
    log.request({ inMain: `emitSignal('${signal}', [${pids}])` });
  }
  log.request({});
  await sleep(REQUEST_MS);
  log.mark('released');
  if (process.platform === 'win32') return;
  const held = heldSignals(group.sharesTerminal).find((name) => name === signal);
  if (held === undefined) return group.signal(signal);
  // Only Node.js processes have held back the terminal's signal.
  for (const pid of pids) {
    log.mark(`${held}-${pid}`);
    signalProcess(pid, signal);
  }
}

/** A worker that has written its samples has ended, which without Linux nothing else shows. */
function running(threads: readonly ThreadEvent[], { profiles }: StopRequest): ThreadEvent[] {
  const written = profiles();
  return threads.filter((thread) => isAlive(thread) && (thread.threadId === 0 || !written.has(threadKey(thread))));
}

async function describe(request: StopRequest): Promise<StoppedThread[]> {
  const { log, signal } = request;
  const threads = running(
    log.events.thread.filter(({ hasInspector }) => hasInspector),
    request,
  );
  const waits = threads.map(({ pid, kernel }) => kernel && kernelWait(pid, kernel.tid));
  let round = 0;
  const stateOf = (thread: ThreadEvent, inRound = round): StateEvent | undefined =>
    log.events.state.find((state) => state.round === inRound && threadKey(state) === threadKey(thread));
  const silent = (asked: readonly ThreadEvent[]): ThreadEvent[] => {
    log.update();
    return running(
      asked.filter((thread) => !thread.isInternal && stateOf(thread) === undefined),
      request,
    );
  };
  const ask = async (asked: readonly ThreadEvent[]): Promise<void> => {
    log.request({ everywhere: `describe(${++round}, '${signal}')` });
    await until(() => silent(asked).length === 0, ANSWER_MS);
  };
  // Asks again if an expected answer is late, or may have come between two timed waits of one blocked call.
  const settledStates = async (expected: readonly ThreadEvent[]): Promise<Map<ThreadEvent, StateEvent | undefined>> => {
    const states = new Map(threads.map((thread) => [thread, stateOf(thread)]));
    for (let repeat = 0; repeat < MAX_REPEATS; repeat++) {
      const unsettled = expected.filter((thread) => states.get(thread)?.mayRetryWait ?? true);
      if (unsettled.length === 0) break;
      await ask(threads.filter((thread) => stateOf(thread) || unsettled.includes(thread)));
      for (const thread of unsettled) states.set(thread, stateOf(thread) ?? states.get(thread));
    }
    return states;
  };

  await ask(threads);
  // A thread in `execSync` answers once its child has ended.
  const interrupted = silent(threads).filter((thread) => childProcessesOf(thread).length > 0);
  if (interrupted.length > 0) {
    for (const pid of interrupted.flatMap(childProcessesOf)) signalProcess(pid, 'SIGKILL');
    await until(() => silent(threads).length === 0, ANSWER_MS);
  }
  const states = await settledStates(threads.filter((thread) => stateOf(thread)));
  // A late answer to the first round counts too.
  const firstStateOf = (thread: ThreadEvent): StateEvent | undefined => states.get(thread) ?? stateOf(thread, 1);

  await ask(threads.filter(firstStateOf));
  const laterStates = await settledStates(threads.filter((thread) => firstStateOf(thread)?.objects.length));
  return threads.map((thread, index) => ({
    thread,
    state: firstStateOf(thread),
    laterState: laterStates.get(thread),
    kernelWait: waits[index],
  }));
}

function childProcessesOf({ pid, kernel }: ThreadEvent): number[] {
  const children = kernel ? childrenOf(pid, kernel.tid) : [];
  return children.length > 0 ? [...children, ...descendantsOf(children)] : [];
}

/** A zombie has no working directory. */
function isAlive({ pid, kernel }: ThreadEvent): boolean {
  return kernel ? existsSync(`/proc/${pid}/task/${kernel.tid}/cwd`) : signalProcess(pid, 0);
}

async function until(isDone: () => boolean, timeoutMs: number): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!isDone() && performance.now() < deadline) await sleep(POLL_MS);
}
