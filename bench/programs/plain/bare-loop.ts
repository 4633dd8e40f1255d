/**
 * Calls the algorithm in the file SUBJECT in a bare loop, in the backend BACKEND; both are environment variables. The folder
 * `loops` has a kernel for each kind, which returns the operations that its thread counts.
 */
import { registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import type { AnySubject } from '../../../src/contract.ts';
import { instantiate } from '../../../src/kernel/instantiate.ts';
import { setUp } from '../../../src/kernel/set-up.ts';
import { type Thread, twoThreads } from './_two-threads.ts';

interface Shared {
  readonly memory: WebAssembly.Memory;
  readonly kernel: WebAssembly.Module | null;
}

const ITERATIONS_PER_CALL = 8192;
/** A calibration of the pause then costs under 1 % of the time. */
const CALLS_PER_CALIBRATION = 256;
/** Not a multiple of the page size, so that the regions do not alias. Region 0 stays empty for `pause`. */
const REGION_BYTES = 65_536 + 640;
const REGIONS = { subject: 1, data: 2, own: 3 };
const MEMORY_PAGES = 6;

const { SUBJECT = '', BACKEND } = process.env;
const subjectUrl = pathToFileURL(SUBJECT).href;
const spec: AnySubject = (await import(subjectUrl)).default;
const entry = join(import.meta.dirname, 'loops', `${spec.kind}.ts`);
registerHooks({ resolve: (name, context, next) => next(name === '#subject' ? subjectUrl : name, context) });

function region({ buffer }: WebAssembly.Memory, index: number): Int32Array {
  return new Int32Array(buffer, index * REGION_BYTES, REGION_BYTES / Int32Array.BYTES_PER_ELEMENT);
}

async function compile(): Promise<WebAssembly.Module> {
  const { buildKernels } = await import('../../../src/kernel/build.ts');
  const [bytes] = await buildKernels([{ entry, subject: SUBJECT, calibratesPause: true }]);
  return new WebAssembly.Module(bytes);
}

function create(kernel: WebAssembly.Module | null): Shared {
  const memory = new WebAssembly.Memory({ initial: MEMORY_PAGES, maximum: MEMORY_PAGES, shared: true });
  setUp(spec, region(memory, REGIONS.subject), { threads: 2, capacitySlots: 1024, consumers: 1 });
  return { memory, kernel };
}

async function loop({ shared: { memory, kernel }, count }: Thread<Shared>, self: number): Promise<never> {
  const { repeat, calibratePause } = kernel ? instantiate(kernel, memory) : await import(pathToFileURL(entry).href);
  const [words, data, mine] = [REGIONS.subject, REGIONS.data, REGIONS.own + self].map((at) => region(memory, at));
  for (let calls = 0; ; calls++) {
    if (calls % CALLS_PER_CALIBRATION === 0) calibratePause?.();
    count(repeat(words, data, mine, self, ITERATIONS_PER_CALL));
  }
}

const compiled = isMainThread && BACKEND === 'wasm' ? await compile() : null;
await twoThreads(
  () => create(compiled),
  (thread) => loop(thread, 0),
  (thread) => loop(thread, 1),
);
