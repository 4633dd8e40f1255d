import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { ErrorCode } from '../../memory/errors.ts';
import { failure, unpack } from '../pool/pool-errors.ts';
import { TEAM_WORKER } from '../threads/embedded-workers.ts';
import { entryPoint } from '../threads/worker-entry.ts';
import type { Ending, Started, SupervisorStart } from './team-messages.ts';

export class TeamThreads {
  readonly supervisor: Worker;
  readonly #endings: MessagePort;
  readonly #members: readonly MessagePort[];

  constructor(threads: number, start: Pick<SupervisorStart, 'module' | 'memory' | 'pin' | 'resourceLimits'>) {
    const entry = entryPoint('team/team-worker', TEAM_WORKER);
    const { port1, port2: port } = new MessageChannel();
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const memberPorts = channels.map(({ port2 }) => port2);
    const workerData: SupervisorStart = { ...start, entry: entry.href, port, memberPorts };
    this.supervisor = new Worker(entry, { workerData, transferList: [port, ...memberPorts] });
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

  postData(data: unknown): void {
    for (const port of this.#members) port.postMessage(data);
  }

  /** Takes what the members have thrown in the last loop. */
  takeErrors(): unknown[] {
    return this.#members.flatMap((port) => receiveMessageOnPort(port) ?? []).map(({ message }) => unpack(message));
  }

  /** Takes the news that a member has ended, if there is any. */
  takeEnding(): Error | undefined {
    const received = receiveMessageOnPort(this.#endings);
    return received && errorOf('ERR_CROSSCORE_THREAD_ENDED', 'a thread of the team', received.message);
  }
}

function errorOf(code: ErrorCode, what: string, { exitCode, cause }: Ending): Error {
  return failure(code, what, cause ? unpack(cause) : `it exited with code ${exitCode}`);
}
