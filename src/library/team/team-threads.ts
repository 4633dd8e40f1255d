import { MessageChannel, type MessagePort, receiveMessageOnPort, type Worker } from 'node:worker_threads';
import { allocateWords } from '../memory/blocks.ts';
import type { ErrorCode } from '../memory/errors.ts';
import { failure, pack } from '../pool/pool-errors.ts';
import { TEAM_WORKER } from '../threads/embedded-workers.ts';
import { EXIT_GRACE_MS, kindsIn, PENDING_IO, unfinishedIo, warnKeptAlive } from '../threads/end-deadline.ts';
import { entryPoint, startWorker } from '../threads/worker-entry.ts';
import { unpack } from '../values/notes.ts';
import { markEnded } from './fork-join.ts';
import type { TeamMemory } from './loop.ts';
import { type DataUpdate, END, type Ending, type Report, type Started, type SupervisorStart } from './team-messages.ts';

type Settings = Pick<SupervisorStart, 'module' | 'memory' | 'pin' | 'resourceLimits' | 'closeTimeoutMs'>;

export class TeamThreads {
  readonly supervisor: Worker;
  readonly #endings: MessagePort;
  readonly #memory: TeamMemory;
  readonly #members: readonly MessagePort[];
  readonly #closeTimeoutMs: number;
  readonly #keptAliveBy = allocateWords(1);
  #isTerminated = false;

  constructor(threads: number, start: Settings) {
    const entry = entryPoint('team/team-worker', TEAM_WORKER);
    const { port1, port2: port } = new MessageChannel();
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const memberPorts = channels.map(({ port2 }) => port2);
    const keptAliveBy = this.#keptAliveBy;
    const workerData: SupervisorStart = { ...start, keptAliveBy, entry: entry.href, port, memberPorts };
    this.supervisor = startWorker(entry, { workerData, transferList: [port, ...memberPorts] });
    this.#memory = start.memory;
    this.#closeTimeoutMs = start.closeTimeoutMs;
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
  }

  postEnd(): void {
    for (const port of this.#members) port.postMessage(END);
  }

  /** After `postEnd`, it blocks until the members have exited. It throws if one of them has not finished its writes. */
  waitForEnd(): void {
    // pairs with the supervisor's notify
    this.#requireCleanEnd(Atomics.wait(this.#memory.hasEnded, 0, 0, this.#closeTimeoutMs + EXIT_GRACE_MS));
  }

  /** As `waitForEnd`, and then ends the supervisor. */
  async waitForEndAsync(): Promise<void> {
    this.supervisor.ref(); // a waitAsync keeps no process alive
    try {
      // pairs with the notifies of the supervisor and of `terminate`
      const end = Atomics.waitAsync(this.#memory.hasEnded, 0, 0, this.#closeTimeoutMs + EXIT_GRACE_MS);
      this.#requireCleanEnd(await end.value);
    } finally {
      await this.supervisor.terminate();
    }
  }

  /** Ends all threads now, and then announces their end in the supervisor's place. */
  async terminate(): Promise<void> {
    this.#isTerminated = true;
    await this.supervisor.terminate(); // Node.js terminates its workers first.
    for (const member of this.#members.keys()) markEnded(this.#memory.control, member);
    Atomics.store(this.#memory.hasEnded, 0, 1); // [relaxed] pairs with the wait in waitForEndAsync
    Atomics.notify(this.#memory.hasEnded, 0);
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

  #requireCleanEnd(outcome: string): void {
    if (this.#isTerminated) return;
    const kinds = outcome === 'timed-out' ? PENDING_IO : kindsIn(this.#keptAliveBy);
    if (kinds & PENDING_IO) throw unfinishedIo('team', this.#closeTimeoutMs);
    if (kinds !== 0) warnKeptAlive('team', this.#closeTimeoutMs, kinds);
    for (let received = receiveMessageOnPort(this.#endings); received; received = receiveMessageOnPort(this.#endings))
      if (received.message.cause) throw errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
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
