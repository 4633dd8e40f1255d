import { type ChildProcess, fork } from 'node:child_process';
import { createRequire } from 'node:module';
import { packageLoaderEnv } from '../io/package-loader.ts';
import { moduleUrl } from '../io/paths.mjs';
import { KernelError, type KernelSources } from './sources.ts';

/** The messages to and from the compiler process. */
export interface CompileJob {
  readonly sources: readonly (readonly [string, string])[];
}
export interface CompileAnswer {
  readonly wasm?: Uint8Array;
  readonly errors?: string;
}

function isInstalled(): boolean {
  try {
    return createRequire(import.meta.url).resolve('assemblyscript/package.json') !== '';
  } catch {
    return false;
  }
}

/** Runs AssemblyScript in a process of its own, started by the first job. One job at a time. */
export class Compiler {
  #process: ChildProcess | null = null;

  async compile(sources: KernelSources): Promise<Uint8Array> {
    if (!isInstalled())
      throw new KernelError(
        `Cannot compile ${[...sources.keys()][0]}.ts, because AssemblyScript is not installed. Run npm install --include=optional, or add --backend js.`,
      );
    this.#process ??= fork(moduleUrl(new URL('compile-process.ts', import.meta.url)), {
      execArgv: [],
      serialization: 'advanced',
      env: { PATH: process.env.PATH, ...packageLoaderEnv() },
    });
    const child = this.#process;
    const answer = await new Promise<CompileAnswer>((done, failed) => {
      const onExit = (code: number | null, signal: string | null) =>
        failed(new KernelError(`The kernel compiler exited unexpectedly (${signal ?? code}). Try again.`));
      child.once('exit', onExit);
      child.once('message', (message) => {
        child.off('exit', onExit);
        done(message as CompileAnswer);
      });
      child.send({ sources: [...sources] } satisfies CompileJob);
    });
    if (!answer.wasm) throw new KernelError(answer.errors ?? 'The kernel compiler produced no output.');
    return answer.wasm;
  }

  close(): void {
    this.#process?.removeAllListeners('exit');
    this.#process?.disconnect();
    this.#process = null;
  }
}
