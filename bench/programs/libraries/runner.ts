/** A process for one program, so that neither V8's type feedback nor garbage carries over from another library. */
import { type ChildProcess, fork } from 'node:child_process';
import { ALL_TASKS } from './sweeps.ts';
import type { Task } from './tasks.ts';
import { calibrate, fileOf, trial, WrongResult } from './trial.ts';

/** Without its start-up. */
const RUN_MS = 400;
/** A program that has lost an item may wait for it forever. */
const TIMEOUT_MS = 120_000;

type Reply = { readonly perSecond: number } | { readonly wrong: string };

export class Runner implements Disposable {
  readonly #child: ChildProcess;
  readonly #name: string;

  constructor(task: Task, program: string) {
    this.#name = `${task.name}, ${program}.ts`;
    this.#child = fork(import.meta.filename, [task.name, program]);
  }

  /** Items per second in one run. The first call also calibrates its length. @throws WrongResult */
  measure(): Promise<number> {
    const child = this.#child;
    const { promise, resolve, reject } = Promise.withResolvers<number>();
    const fail = (why: string): void => reject(new WrongResult(`${this.#name}: ${why}.`));
    const timer = setTimeout(fail, TIMEOUT_MS, `no result within ${TIMEOUT_MS / 1000} s`);
    child.once('message', (reply: Reply) => ('wrong' in reply ? fail(reply.wrong) : resolve(reply.perSecond)));
    child.once('exit', (code, signal) => fail(`its process ended with ${signal ?? `exit code ${code}`}`));
    child.send('run', (error) => error && fail('its process has ended'));
    return promise.finally(() => {
      clearTimeout(timer);
      child.removeAllListeners('message').removeAllListeners('exit');
    });
  }

  [Symbol.dispose](): void {
    this.#child.kill();
  }
}

if (import.meta.main) {
  const [name, file] = process.argv.slice(2);
  const task = ALL_TASKS.find((one) => one.name === name)!;
  const { runMs = RUN_MS } = task.forms.find(({ programs }) => file in programs)!;
  let steps: number | undefined;
  process.on('disconnect', () => process.exit());
  process.on('message', async () => {
    const reply = (message: Reply): unknown => process.send!(message);
    try {
      const { default: program } = await import(fileOf(task, file).href);
      steps ??= await calibrate(task, program, runMs);
      reply({ perSecond: (await trial(task, program, steps)) * (task.itemsPerResult ?? 1) });
    } catch (error) {
      if (!(error instanceof WrongResult)) throw error;
      reply({ wrong: error.message });
    }
  });
}
