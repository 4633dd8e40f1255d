/** The lab's side of the process that runs the user's code, so that nothing it does can block or end the lab. */

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { moduleUrl } from '../../io/paths.mjs';
import { ExplainedError, privateText, type Reason, reason } from '../../io/reason.ts';
import { reasonOf } from '../../user-modules/error-reason.ts';
import { CannotMeasure } from '../harness/errors.ts';
import { NO_MAGLEV_INLINING } from '../harness/final-tier.ts';
import {
  LAST_WORDS_FD,
  type Probe,
  type ProbeOptions,
  type Reply,
  type Request,
  type Timing,
  type Variant,
} from './protocol.ts';
import { nextAttempt, type Tsx } from './tsx.ts';

/** The user's code threw, hung or ended its process. The message is for the user. */
export class FunctionFailed extends ExplainedError {
  override name = 'FunctionFailed';
  readonly isLoadError: boolean;

  constructor(why: Reason | string, isLoadError = false) {
    super(why);
    this.isLoadError = isLoadError;
  }
}

const own = (path: string): URL => moduleUrl(new URL(path, import.meta.url));

class FunctionProcess {
  /** `null`: Node.js runs the module by itself. */
  readonly tsx: Tsx | null;
  /** Whether the user's code has written to stdout or stderr. */
  hasPrinted = false;
  readonly #child: ChildProcess;
  /** Resolves with the reason. */
  readonly #ended: Promise<Reason>;
  #isEndReported = false;
  #onReply: (reply: Reply) => void = () => {};
  #last: Promise<unknown> = Promise.resolve();

  constructor(cwd: string, tsx: Tsx | null) {
    this.tsx = tsx;
    const preloads = tsx ? [import.meta.resolve('tsx')] : [];
    if (tsx?.forcesEsm) preloads.push(own('child/force-esm.ts').href);
    const child = fork(own('child/entry.ts'), {
      cwd,
      execArgv: ['--no-warnings', NO_MAGLEV_INLINING, ...preloads.flatMap((url) => ['--import', url])],
      env: { ...(tsx?.tsconfig && { TSX_TSCONFIG_PATH: tsx.tsconfig }), ...process.env },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc', 'pipe'],
      detached: process.platform !== 'win32', // Ctrl-C is for the lab, which lets the trial finish
    });
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', () => {
        this.hasPrinted = true;
      });
    let fatal = '';
    child.stderr?.on('data', (text) => {
      fatal = /^FATAL ERROR(: .*)/m.exec(String(text))?.[1] ?? fatal; // V8's words, when the heap is full
    });
    child.on('message', (reply: Reply) => this.#onReply(reply));
    let lastWords = '';
    child.stdio[LAST_WORDS_FD]?.on('data', (text) => {
      lastWords += text;
    });
    child.on('exit', () => this.#killGroup());
    this.#ended = once(child, 'close').then(
      ([code, signal]) =>
        lastWords.includes('\n')
          ? JSON.parse(lastWords.split('\n')[0])
          : reason`The function crashed its process (${signal ?? `exit code ${code}`})${privateText(fatal)}.`,
      (error: Error) => reason`No process could be started for the function: ${reasonOf(error, error.message)}`,
    );
    this.#child = child;
  }

  /** @param timeoutS - for loading the module, and for each call. */
  probe(options: ProbeOptions, timeoutS: number): Promise<Probe> {
    return this.#request({ type: 'probe', options }, timeoutS);
  }

  trial(variant: Variant, durationMs: number, timeoutS: number): Promise<Timing> {
    return this.#request({ type: 'trial', variant, durationMs }, timeoutS);
  }

  /** Ends the variant's threads. */
  release(variant: Variant, timeoutS: number): Promise<void> {
    return this.#request({ type: 'release', variant }, timeoutS);
  }

  async close(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }

  /** Processes that the function has started would outlive the run, and keep the pipes open. */
  #killGroup(): void {
    try {
      process.kill(-(this.#child.pid as number), 'SIGKILL');
    } catch {} // there are none, or the system has no process groups
  }

  /** @throws FunctionFailed, or CannotMeasure after the request during which the process has ended. */
  #request<T>(request: Request, timeoutS: number): Promise<T> {
    const answered = this.#last.then(async () => {
      if (this.#isEndReported) throw new CannotMeasure('the run ended when another case failed');
      const reply = await new Promise<Reply | Reason>((resolve) => {
        this.#onReply = resolve;
        void this.#ended.then(resolve);
        this.#child.send({ ...request, timeoutS }, () => {}); // if it has ended, #ended says why
      });
      if ('publicText' in reply) {
        this.#isEndReported = true;
        throw new FunctionFailed(reply);
      }
      if ('error' in reply) throw new FunctionFailed(reply.error, reply.isLoadError);
      return reply.value as T;
    });
    this.#last = answered.catch(() => {});
    return answered;
  }
}

export interface Started {
  readonly child: Omit<FunctionProcess, 'probe'>;
  readonly probe: Probe;
}

/**
 * Starts a process and probes the function in it.
 *
 * @throws FunctionFailed; no process is left then.
 */
export async function startProbed(
  cwd: string,
  options: ProbeOptions,
  timeoutS: number,
  tsx: Tsx | null = null,
): Promise<Started> {
  const child = new FunctionProcess(cwd, tsx);
  try {
    return { child, probe: await child.probe(options, timeoutS) };
  } catch (error) {
    await child.close();
    const { isLoadError, message } = error as FunctionFailed;
    const next = isLoadError ? nextAttempt(options.url, cwd, tsx, message) : null;
    if (next) return startProbed(cwd, options, timeoutS, next);
    throw error;
  }
}
