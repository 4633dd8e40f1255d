/** A thread that does one job of each given scenario alone, and posts what the jobs read and wrote. */
import { registerHooks } from 'node:module';
import { parentPort, workerData } from 'node:worker_threads';
import { Arena } from '../../src/arena.ts';
import type { DispatchSpec, Params, ScenarioSpec } from '../../src/contract.ts';
import { instantiate } from '../../src/kernel/instantiate.ts';
import { CONTROL_WORDS, ERRORS, ITEMS, OWN_WORDS, STOP } from '../../src/lab/harness/protocol.ts';

export interface Alone {
  readonly subjectUrl: string;
  readonly jobs: readonly {
    readonly scenarioUrl: string;
    readonly params: Params;
    /** `null`: in JavaScript. */
    readonly kernel: WebAssembly.Module | null;
  }[];
}

export interface Done {
  readonly given: Int32Array;
  readonly written: Int32Array;
  readonly jobs: number;
  readonly errors: number;
}

const { subjectUrl, jobs } = workerData as Alone;
registerHooks({
  resolve: (specifier, context, next) => next(specifier === '#subject' ? subjectUrl : specifier, context),
});
const { GIVEN, writtenBy } = await import('../../bench/dispatch/_phases.ts');
const { default: subject } = (await import(subjectUrl)) as { default: DispatchSpec };

const done: Done[] = [];
for (const { scenarioUrl, params, kernel } of jobs) {
  const module = await import(scenarioUrl);
  const spec = module.default as ScenarioSpec<DispatchSpec>;
  const sizes = [spec.sizeWords(subject, params), CONTROL_WORDS, OWN_WORDS];
  const { memory, offsets } = new Arena(sizes);
  const [words, control, mine] = offsets.map((offset, i) => new Int32Array(memory.buffer, offset, sizes[i]));
  spec.init(subject, words, params);
  for (const [name, { word }] of Object.entries(spec.params)) if (word !== undefined) mine[word] = params[name];
  control[STOP] = 1; // a trial has one job at least
  const [role] = spec.roles(params);
  (kernel ? instantiate(kernel, memory) : module)[role](words, control, mine, 0);
  const from = writtenBy(words, 0);
  done.push({ given: words.slice(GIVEN, from), written: words.slice(from), jobs: mine[ITEMS], errors: mine[ERRORS] });
}
parentPort?.postMessage(done);
