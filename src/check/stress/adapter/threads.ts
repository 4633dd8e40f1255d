/** The worker threads of the stress rounds of a user's module. */
import { MessageChannel, type MessagePort, type Worker } from 'node:worker_threads';
import type { Prepared } from '../../../user-modules/prepare.ts';
import { startThread } from '../../../user-modules/start-thread.ts';
import { errorReply, type Reply } from './reply.ts';
import type { Task } from './worker.ts';

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  onReply: (reply: Reply) => void;
  /** Why it has ended, if it has. */
  end?: Reply;
}

export class Threads {
  readonly #prepared: Prepared;
  readonly #started = new Map<string, Thread>();

  constructor(prepared: Prepared) {
    this.#prepared = prepared;
  }

  /** Gives a task to the thread with this name, which starts if it is new. */
  run(name: string, task: Task): Promise<Reply> {
    const thread = this.#started.get(name) ?? this.#start(name);
    return new Promise((resolve) => {
      thread.onReply = resolve;
      if (thread.end) resolve(thread.end);
      else thread.port.postMessage(task);
    });
  }

  async close(): Promise<void> {
    await Promise.all([...this.#started.values()].map(({ worker }) => worker.terminate()));
  }

  #start(name: string): Thread {
    const { port1, port2 } = new MessageChannel();
    const worker = startThread(new URL('./worker.ts', import.meta.url), {
      workerData: { prepared: this.#prepared, port: port2 },
      transferList: [port2],
      execArgv: ['--no-warnings'],
      stdout: true,
    });
    worker.stdout.resume(); // discards it
    const thread: Thread = { worker, port: port1, onReply() {} };
    const end = (reply: Reply): void => {
      thread.end ??= reply;
      thread.onReply(thread.end);
    };
    port1.on('message', (reply) => thread.onReply(reply));
    worker.on('error', (error) => end(errorReply(name, error)));
    worker.on('exit', (code) => end({ wrong: `${name} ended with exit code ${code}.` }));
    this.#started.set(name, thread);
    return thread;
  }
}
