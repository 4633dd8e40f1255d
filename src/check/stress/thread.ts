/** The main thread's handle of a worker (worker.ts), which executes one part after another. */
import { Worker } from 'node:worker_threads';
import { packageLoaderEnv } from '../../io/package-loader.ts';
import { moduleUrl } from '../../io/paths.mjs';
import { permissionFlags } from '../../io/permissions.ts';
import { silentSources } from '../../kernel/exercise-files.ts';
import type { Answer, Part } from './part.ts';

export class Thread {
  readonly #worker: Worker;
  #answer = Promise.withResolvers<Answer | 'ended'>();

  constructor(memory: WebAssembly.Memory) {
    this.#worker = new Worker(moduleUrl(new URL('./worker.ts', import.meta.url)), {
      workerData: { memory, sources: silentSources() },
      execArgv: ['--disable-warning=ExperimentalWarning', ...permissionFlags()],
      env: packageLoaderEnv(),
    });
    this.#worker.on('message', (answer: Answer) => this.#answer.resolve(answer));
    this.#worker.on('error', (error: Error) => this.#answer.resolve({ failed: error.message, unpinned: null }));
    this.#worker.on('exit', () => this.#answer.resolve('ended'));
    this.#worker.unref();
  }

  play(part: Part): Promise<Answer | 'ended'> {
    this.#answer = Promise.withResolvers();
    this.#worker.postMessage(part);
    return this.#answer.promise;
  }

  async end(): Promise<void> {
    await this.#worker.terminate();
  }
}
