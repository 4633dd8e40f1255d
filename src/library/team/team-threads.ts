import { MessageChannel, type MessagePort, receiveMessageOnPort, type Worker } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { codedError, type ErrorCode } from '../memory/errors.ts';
import { failure, pack, unpack } from '../pool/pool-errors.ts';
import { applyNotes } from '../pool/pool-notes.ts';
import { TEAM_WORKER } from '../threads/embedded-workers.ts';
import { entryPoint, startWorker } from '../threads/worker-entry.ts';
import { type DataUpdate, END, type Ending, type Report, type Started, type SupervisorStart } from './team-messages.ts';

/** It is long, because a member's writes begin only at its end: its event loop has not turned before. */
const WRITE_TIMEOUT_MS = 30_000;

export class TeamThreads {
  readonly supervisor: Worker;
  readonly #endings: MessagePort;
  readonly #hasEnded: Words;
  readonly #members: readonly MessagePort[];

  constructor(threads: number, start: Pick<SupervisorStart, 'module' | 'memory' | 'pin' | 'resourceLimits'>) {
    const entry = entryPoint('team/team-worker', TEAM_WORKER);
    const { port1, port2: port } = new MessageChannel();
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const memberPorts = channels.map(({ port2 }) => port2);
    const workerData: SupervisorStart = { ...start, entry: entry.href, port, memberPorts };
    this.supervisor = startWorker(entry, { workerData, transferList: [port, ...memberPorts] });
    this.#hasEnded = start.memory.hasEnded;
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

  postData({ scope, copy }: DataUpdate): void {
    const update: DataUpdate = { scope, copy: copy && { value: copy.value, newBytes: copy.newBytes } };
    for (const port of this.#members) port.postMessage(update);
  }

  postEnd(): void {
    for (const port of this.#members) port.postMessage(END);
  }

  /** After `postEnd`, it blocks until the members have exited. It throws if one of them has not finished its writes. */
  waitForEnd(): void {
    this.#requireCleanEnd(Atomics.wait(this.#hasEnded, 0, 0, WRITE_TIMEOUT_MS)); // pairs with the supervisor's notify
  }

  /** As `waitForEnd`, and then ends the supervisor. */
  async waitForEndAsync(): Promise<void> {
    this.supervisor.ref(); // a waitAsync keeps no process alive
    try {
      // pairs with the supervisor's notify
      this.#requireCleanEnd(await Atomics.waitAsync(this.#hasEnded, 0, 0, WRITE_TIMEOUT_MS).value);
    } finally {
      await this.supervisor.terminate();
    }
  }

  /** Takes what the members have reported in the last loop: stores their results in `values`, and returns their errors. */
  takeReports(values: unknown[]): unknown[] {
    const errors: unknown[] = [];
    for (const port of this.#members)
      for (let report = takeReport(port); report !== undefined; report = takeReport(port)) {
        if ('error' in report) errors.push(unpack(report.error));
        else values[report.block] = report.value;
      }
    return errors;
  }

  /** Takes the news that a member has ended, if there is any. */
  takeEnding(): Error | undefined {
    const received = receiveMessageOnPort(this.#endings);
    return received && errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
  }

  #requireCleanEnd(outcome: string): void {
    if (outcome === 'timed-out')
      throw codedError(
        'ERR_CROSSCORE_TIMEOUT',
        `A thread of the team was terminated because it had not finished its I/O after ${WRITE_TIMEOUT_MS} ms, so writes may be lost. Use synchronous I/O in loops.`,
      );
    for (let received = receiveMessageOnPort(this.#endings); received; received = receiveMessageOnPort(this.#endings))
      if (received.message.cause) throw errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
  }
}

/** Never throws, so that no report is left for the next loop. */
function takeReport(port: MessagePort): Report | undefined {
  try {
    const report: Report | undefined = receiveMessageOnPort(port)?.message;
    if (report && 'notes' in report) applyNotes(report.value, report.notes);
    return report;
  } catch (error) {
    return { error: pack(error) }; // a result that is nested too deeply for this thread's stack, for example
  }
}

function errorOf(code: ErrorCode, what: string, { exitCode, cause }: Ending): Error {
  return failure(code, what, cause ? unpack(cause) : `it exited with code ${exitCode}`);
}
