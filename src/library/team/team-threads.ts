import { MessageChannel, type MessagePort, receiveMessageOnPort, type Worker } from 'node:worker_threads';
import type { ErrorCode } from '../memory/errors.ts';
import { failure, pack } from '../pool/pool-errors.ts';
import { TEAM_WORKER } from '../threads/embedded-workers.ts';
import { EndWarnings } from '../threads/end-warnings.ts';
import { ThreadEnd } from '../threads/thread-end.ts';
import { entryPoint, startWorker } from '../threads/worker-entry.ts';
import { unpack } from '../values/notes.ts';
import { announce, markEnded } from './fork-join.ts';
import type { TeamMemory } from './loop.ts';
import type { DataUpdate, Ending, Report, Started, SupervisorStart } from './team-messages.ts';

type Settings = Pick<SupervisorStart, 'module' | 'memory' | 'pin' | 'resourceLimits'>;

export class TeamThreads {
  readonly supervisor: Worker;
  readonly #endings: MessagePort;
  readonly #memory: TeamMemory;
  readonly #members: readonly MessagePort[];
  readonly #ends: readonly ThreadEnd[];
  #isSettling = false;
  #isForced = false;

  constructor(threads: number, start: Settings, closeTimeoutMs: number) {
    const entry = entryPoint('team/team-worker', TEAM_WORKER);
    const { port1, port2: port } = new MessageChannel();
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const memberPorts = channels.map(({ port2 }) => port2);
    const warnings = new EndWarnings('team');
    this.#ends = channels.map(() => new ThreadEnd(warnings, closeTimeoutMs, () => void this.#terminate()));
    const ends = this.#ends.map(({ link }) => link);
    const workerData: SupervisorStart = { ...start, entry: entry.href, port, memberPorts, ends };
    const transferList = [port, ...memberPorts, ...ends.map((end) => end.port)];
    this.supervisor = startWorker(entry, { workerData, transferList });
    this.#memory = start.memory;
    this.#endings = port1;
    this.#members = channels.map(({ port1 }) => port1);
  }

  /** Resolves to the names of the functions that each member has found. */
  async started(): Promise<(readonly string[])[]> {
    const all = await new Promise<Started[]>((resolve, reject) => {
      // Under `node --watch`, a worker posts other messages too.
      this.supervisor.on('message', (message) => Array.isArray(message) && resolve(message));
      this.supervisor.on('error', (cause) =>
        reject(failure('ERR_CROSSCORE_THREAD_START_FAILED', 'starting a team', cause)),
      );
    });
    return all.map((one) => {
      if ('exitCode' in one) throw errorOf('ERR_CROSSCORE_THREAD_START_FAILED', 'starting a team', one);
      return one;
    });
  }

  postData(update: DataUpdate): void {
    for (const port of this.#members) port.postMessage(update);
    announce(this.#memory.control);
  }

  /** Whether all members have finished their work, and one must end while this thread's event loop runs. */
  get needsLoop(): boolean {
    return this.#ends.some((end) => end.needsLoop) && this.#ends.every((end) => end.isSettled);
  }

  get hasLostMember(): boolean {
    return this.#ends.some((end) => end.hasEnded);
  }

  /** Call it before each loop. */
  resume(): void {
    if (!this.#isSettling) return;
    this.#isSettling = false;
    for (const end of this.#ends) end.resume();
  }

  /** For the program's end. Returns undefined once all members have parked or ended. */
  settle(): Promise<unknown> | undefined {
    this.#isSettling = true;
    const waits = this.#ends.flatMap((end) => end.settle('close') ?? []);
    announce(this.#memory.control);
    return waits.length > 0 ? Promise.all(waits) : undefined;
  }

  /** Returns a function that blocks until the members have exited. It throws if one of them has not finished its writes. */
  endBlocking(): () => void {
    const waits = this.#ends.map((end) => end.endBlocking());
    announce(this.#memory.control);
    return () => {
      for (const wait of waits) wait();
      this.#requireCleanEnd();
    };
  }

  /** Waits until the members have exited, and then ends the supervisor. */
  async end(): Promise<void> {
    for (const end of this.#ends) end.end('close');
    announce(this.#memory.control);
    this.supervisor.ref();
    try {
      await Promise.all(this.#ends.map((end) => end.whenEnded()));
      this.#requireCleanEnd();
    } finally {
      await this.supervisor.terminate();
    }
  }

  force(): Promise<void> {
    this.#isForced = true;
    return this.#terminate();
  }

  /** Ends all threads now, and then announces their end in the supervisor's place. */
  async #terminate(): Promise<void> {
    const terminated = this.supervisor.terminate(); // Node.js terminates its workers first.
    for (const end of this.#ends) end.markTerminated();
    await terminated;
    for (const [member, end] of this.#ends.entries()) {
      markEnded(this.#memory.control, member);
      end.markEnded();
    }
  }

  /** Takes what the members have reported in the last loop: stores their results in `values`, and returns their errors. */
  takeReports(values: unknown[]): unknown[] {
    const errors: unknown[] = [];
    for (const port of this.#members)
      for (let report = takeReport(port); report !== undefined; report = takeReport(port)) {
        if ('error' in report) errors.push(unpack(report.error));
        else values[report.block] = unpack(report.result);
      }
    return errors;
  }

  /** Takes the news that a member has ended, if there is any. */
  takeEnding(): Error | undefined {
    const received = receiveMessageOnPort(this.#endings);
    return received && errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
  }

  #requireCleanEnd(): void {
    if (this.#isForced) return;
    for (let received = receiveMessageOnPort(this.#endings); received; received = receiveMessageOnPort(this.#endings))
      if (received.message.cause) throw errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
    for (const { loss } of this.#ends) if (loss) throw loss;
  }
}

/** Never throws, so that no report is left for the next loop. */
function takeReport(port: MessagePort): Report | undefined {
  try {
    return receiveMessageOnPort(port)?.message;
  } catch (error) {
    return { error: pack(error) }; // a result that cannot be deserialized
  }
}

function errorOf(code: ErrorCode, what: string, { exitCode, cause }: Ending): Error {
  return failure(code, what, cause ? unpack(cause) : `it exited with code ${exitCode}`);
}
