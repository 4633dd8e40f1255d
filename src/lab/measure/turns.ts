/**
 * How the runs of a series share the machine: each is a process of its own, and only one of them measures at a time. After each
 * block it is another's turn, so that a phase of the machine affects all runs alike.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { Random } from '../../stats/random.ts';
import { sum } from '../../stats/sum.ts';
import type { RunProgress } from './run.ts';

/** @param share - the elapsed share of the expected time. */
type Step = (done: number, what: string, share: number) => void;

/** From a run to the series: it waits for its turn, visits a cell, or has a result. */
export type RunMessage<Result> =
  | { readonly type: 'waiting' }
  | { readonly type: 'visit'; readonly step: Parameters<Step> }
  | { readonly type: 'result'; readonly result: Result };

/** A run's side. */
export class Turn<Result> {
  /** Makes a measurement wait for its turn before each block, and report its visits to the series. */
  readonly progress: RunProgress = {
    block: () => this.wait(),
    visit: (done, _cell, what, share) => this.step(done, what, share),
    trial: () => {},
  };
  readonly #stop: AbortController;

  constructor(stop: AbortController) {
    this.#stop = stop;
    process.on('message', (message) => message === 'stop' && stop.abort());
    process.on('disconnect', () => stop.abort()); // the series was killed
  }

  /** Returns the number of runs when it is this one's turn, or when the series ends early. */
  async wait(): Promise<number> {
    const { signal } = this.#stop;
    if (signal.aborted) return 1;
    const go = once(process, 'message', { signal }).catch(() => []); // aborted
    this.#send({ type: 'waiting' });
    const [runs] = await go;
    return typeof runs === 'number' ? runs : 1;
  }

  step(done: number, what: string, share: number): void {
    this.#send({ type: 'visit', step: [done, what, share] });
  }

  /** Hands over the result and lets the process end. */
  async finish(result: Result): Promise<void> {
    await new Promise((sent) => this.#send({ type: 'result', result }, sent));
    process.disconnect?.();
  }

  #send(message: RunMessage<Result>, sent: (error: Error | null) => void = () => {}): void {
    if (process.connected) process.send?.(message, undefined, undefined, sent);
    else sent(null);
  }
}

export interface EndedRun<Result> {
  /** `null`: it ended without one, and `stderr` says why. */
  readonly result: Result | null;
  readonly exitCode: number | null;
  readonly stderr: string;
}

/** The series' side of one run. */
export class RunProcess<Result> {
  readonly #child: ChildProcess;
  readonly #closed: Promise<unknown>;
  #result: Result | null = null;
  #stderr = '';
  #hasEnded = false;
  #pause = Promise.withResolvers<boolean>();

  constructor(entry: string, args: readonly string[], step: Step, execPath?: string) {
    this.#child = fork(entry, args, { execPath, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    this.#child.stderr?.setEncoding('utf8').on('data', (text) => {
      this.#stderr += text;
    });
    this.#child.on('message', (message: RunMessage<Result>) => {
      if (message.type === 'waiting') this.#pause.resolve(true);
      else if (message.type === 'visit') step(...message.step);
      else this.#result = message.result;
    });
    this.#closed = once(this.#child, 'close').then(() => {
      this.#hasEnded = true;
      this.#pause.resolve(false);
    });
  }

  /** Resolves when the run waits for its turn (`true`) or has ended (`false`). */
  get paused(): Promise<boolean> {
    return this.#pause.promise;
  }

  /** Lets it measure its next block. @param runs - how many share the machine. */
  go(runs: number = 1): void {
    this.#pause = Promise.withResolvers();
    if (this.#hasEnded) this.#pause.resolve(false);
    this.tell(runs);
  }

  tell(word: number | 'stop'): void {
    if (this.#child.connected) this.#child.send(word, () => {}); // it may have ended meanwhile
  }

  async ended(): Promise<EndedRun<Result>> {
    await this.#closed;
    return { result: this.#result, exitCode: this.#child.exitCode, stderr: this.#stderr };
  }
}

/**
 * Starts one process per entry of `runs` and lets them take turns, in a new random order for each block.
 *
 * @param entry - the program; `runs` has the arguments of each.
 * @param signal - when aborted, all runs end early with what they have measured.
 * @param execPaths - the Node.js of each run. Default: this one.
 */
export async function takeTurns<Result>(
  entry: string,
  runs: readonly (readonly string[])[],
  progress: { readonly step: Step },
  random: Random,
  signal: AbortSignal,
  execPaths: readonly string[] = [],
): Promise<EndedRun<Result>[]> {
  const processes: RunProcess<Result>[] = [];
  signal.addEventListener('abort', () => {
    for (const run of processes) run.tell('stop');
  });
  const visited = runs.map(() => 0);
  const shares = runs.map(() => 0);
  for (const [i, args] of runs.entries()) {
    if (signal.aborted) break;
    const step: Step = (done, what, share) => {
      visited[i] = done;
      shares[i] = share;
      progress.step(sum(visited), `run ${i + 1} of ${runs.length}: ${what}`, sum(shares) / runs.length);
    };
    const run = new RunProcess<Result>(entry, args, step, execPaths[i]);
    processes.push(run);
    await run.paused; // one after another: starting takes all CPUs
  }
  let waiting = processes;
  while (waiting.length > 0) {
    const left: RunProcess<Result>[] = [];
    for (const run of random.shuffled(waiting)) {
      run.go(runs.length);
      if (await run.paused) left.push(run);
    }
    waiting = left;
  }
  return Promise.all(processes.map((run) => run.ended()));
}
