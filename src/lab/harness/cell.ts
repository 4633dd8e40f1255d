/** One cell of a plan, opened for one visit: a new pool of pinned threads, warmed up, then measured trial by trial. */
import { createRequire } from 'node:module';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { setImmediate as immediate, setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Piscina } from 'piscina';
import { Arena } from '../../arena.ts';
import type { Params, ThreadOutcome, Words } from '../../contract.ts';
import { sourcePath } from '../../io/paths.mjs';
import { threadSources } from '../../kernel/loader/sources.ts';
import type { FoundScenario, FoundSubject } from '../../kernel/registry.ts';
import { bindTo } from '../../machine/bind-memory.ts';
import { requestFullSpeed } from '../../machine/full-speed.ts';
import { adviseNoHugePages } from '../../machine/huge-pages.ts';
import type { MemoryTarget } from '../../machine/memory-policy.ts';
import { napNs } from '../../machine/nap.ts';
import { systemPageBytes } from '../../machine/page-size.ts';
import { runningTime } from '../../machine/running-time.ts';
import { tickMsOf } from '../../results/coarse-timer.ts';
import { hangTimeoutMs, MAX_START_MS } from './hang-timeout.ts';
import { outcomeOf } from './outcome.ts';
import { MAX_CELL_BYTES, mostMoves, slotBytes, slotLine } from './page-slots.ts';
import * as at from './protocol.ts';
import { type CrewTask, type Region, type ThreadReport, TIMES, TIMES_WORDS, type Times } from './task.ts';

export interface CellSetup {
  readonly subject: FoundSubject;
  readonly scenario: FoundScenario;
  readonly params: Params;
  /** One entry per thread; null: not pinned. */
  readonly cpus: readonly (number | null)[];
  /** Each thread's NUMA node, if known, for NUMA-aware locks. */
  readonly nodes?: readonly (number | null)[];
  /** The NUMA nodes that the subject's words are bound to. Default: none. */
  readonly memory?: MemoryTarget | null;
  /** The CPU that first touches the subject's words, which places them unless they are bound. Default: rank 0's. */
  readonly memoryCpu?: number | undefined;
  /**
   * Untouched page slots for the subject's words, one per `move`, at most `mostMoves`; further moves reuse them.
   * Default: the cell cannot move.
   */
  readonly moves?: number;
  /** How long a nap lasts. Default: as measured on this machine. */
  readonly napNs?: number;
  /** The compiled scenario with its subject; null: run in JavaScript. */
  readonly kernel: WebAssembly.Module | null;
}

/** What one thread did in one trial, and when, in nanoseconds of the monotonic clock. */
export type ThreadTrial = ThreadOutcome & { readonly times: Times };

/** A thread threw, crashed or hung. The message is one sentence with the thread's rank and role. */
export class CellFailed extends Error {
  override name = 'CellFailed';
}

/** The machine cannot measure the cell. The message is the reason: `it takes too long to simulate`. */
export class CannotMeasure extends Error {
  override name = 'CannotMeasure';
}

const WORKER = join(sourcePath(import.meta.dirname), 'worker.ts');

/** The largest share of the timeout that a single check may use up. */
const MOST_PER_LOOK = 0.1;

/** The share of the timeout in which a failed cell's threads may exit before they are terminated. */
const GRACE_SHARE = 0.2;

/** The main thread checks the threads, and handles their failures, at least this often. */
const POLL_MS = 1;

/** For a trial this short, the main thread blocks: a turn of its event loop would take a CPU from a measured thread. */
const MAX_BLOCKING_MS = 10;

/** A cell that a run can measure, on whatever machine. */
export type MeasuredCell = Pick<OpenCell, 'threads' | 'trial' | 'move' | 'close'> & {
  /** Of the last trial, if the machine can tell: the cache lines for which threads waited. */
  lines?(): readonly LineWaits[];
};

export interface LineWaits {
  /** The words in it, such as `TAIL`; lines with the same words in several records count together. */
  readonly name: string;
  readonly transfers: number;
  readonly ns: number;
}

export class OpenCell {
  readonly #pool: Piscina;
  readonly #roles: readonly string[];
  readonly #control: Words;
  readonly #own: readonly Words[];
  readonly #times: readonly BigInt64Array[];
  readonly #tasks: readonly Promise<ThreadReport>[];
  /** Rejects if any thread of the cell fails; never resolves. */
  readonly #failure: Promise<never>;
  /** How many threads have loaded the worker's modules. */
  readonly #loaded = new Int32Array(new SharedArrayBuffer(4));
  /** The timeout for a thread that does not return; known once all threads have started. */
  readonly #hangMs: Promise<number>;
  /** The page slots, which successive moves use in turn. */
  readonly #slots: { readonly offset: number; readonly count: number; readonly bytesEach: number };
  #moves = 0;
  #trial = 0;
  #broken = false;

  /**
   * @param hangMs - timeout for a thread that does not return. Default: one that suits this machine.
   * @throws CannotMeasure if the memory is too large, or cannot be placed on the requested node.
   */
  constructor(setup: CellSetup, hangMs?: number) {
    if (setup.memoryCpu !== undefined && setup.cpus[0] === null)
      throw new RangeError(
        'Expected a pinned thread 0 for memory of another CPU, found none: a thread that is not pinned could not return to its CPU.',
      );
    const { subject, scenario, params } = setup;
    this.#roles = scenario.spec.roles(params);
    const threads = this.#roles.length;
    const selves = scenario.spec.selves(params);
    const instanceWords = scenario.spec.sizeWords(subject.spec, params);

    const moves = setup.moves ?? 0;
    const pageBytes = systemPageBytes() ?? 4096; // if unknown, memory cannot be placed anyway
    const slot = slotBytes(instanceWords, pageBytes);
    const most = mostMoves(slot * scenario.spec.instances);
    if (moves > most) throw new RangeError(`Expected at most ${most} moves, found ${moves}: open a new cell.`);
    const slotWords = (slot * scenario.spec.instances) / 4;
    const sizes = [
      at.CONTROL_WORDS,
      ...Array<number>(scenario.spec.instances).fill(instanceWords),
      ...Array<number>(threads).fill(TIMES_WORDS),
      ...Array<number>(threads).fill(at.OWN_WORDS),
      ...(moves > 0 ? [moves * slotWords + pageBytes / 4] : []),
    ];
    const arena = new Arena(sizes, pageBytes);
    const { byteLength } = arena.memory.buffer;
    if (byteLength > MAX_CELL_BYTES)
      throw new CannotMeasure(
        `It needs ${Math.ceil(byteLength / 2 ** 20)} MiB; the limit is ${MAX_CELL_BYTES / 2 ** 20} MiB.`,
      );
    // A huge page would put the words of all threads on the node of the first thread that touches it.
    if (moves > 0 || setup.memory || setup.memoryCpu !== undefined || new Set(setup.nodes).size > 1)
      adviseNoHugePages(arena.memory.buffer);
    const regions: Region[] = sizes.map((sizeWords, i) => ({ offset: arena.offsets[i], sizeWords }));
    const [control] = regions;
    const instances = regions.slice(1, 1 + scenario.spec.instances);
    bindInstances(setup, arena, moves > 0 ? [...instances, ...regions.slice(-1)] : instances, pageBytes);
    const [times, own] = [0, threads].map((from) => {
      const start = 1 + scenario.spec.instances + from;
      return regions.slice(start, start + threads);
    });
    const slotsFrom = Math.ceil((arena.offsets.at(-1) ?? 0) / pageBytes) * pageBytes;
    this.#slots = { offset: slotsFrom, count: moves, bytesEach: slotWords * 4 };
    this.#control = arena.words(control.offset, control.sizeWords);
    this.#own = own.map(({ offset, sizeWords }) => arena.words(offset, sizeWords));
    this.#times = times.map(({ offset }) => new BigInt64Array(arena.memory.buffer, offset, TIMES.length));

    const { peer } = subject.spec;
    const connections = peer
      ? instances.map((_, i) => peer.connect(params, scenario.spec.ends?.(params, i) ?? selves.map(() => 'producer')))
      : [];

    requestFullSpeed(); // first: it shortens naps
    const skipsNaps = tickMsOf(setup.napNs ?? napNs()) > 0 && hasCpuEach(setup.cpus);
    const tasks = this.#roles.map(
      (role, rank): CrewTask => ({
        rank,
        threads,
        role,
        self: selves[rank],
        cpu: setup.cpus[rank],
        scenarioUrl: pathToFileURL(scenario.path).href,
        subjectUrl: pathToFileURL(subject.path).href,
        params,
        kernel: setup.kernel,
        memory: arena.memory,
        loaded: this.#loaded,
        control,
        own: own[rank],
        times: times[rank],
        instances,
        slotBytes: slot,
        memoryCpu: setup.memoryCpu ?? null,
        nodes: setup.nodes ?? selves.map(() => null),
        selves,
        skipsNaps,
        connections: connections.map((ends) => ends[rank].connection),
      }),
    );
    const workerData = threadSources([WORKER, scenario.path, subject.path]);

    // Loaded only here, so that `lab function` runs without it.
    const piscina = createRequire(import.meta.url)('piscina') as typeof import('piscina');
    // Last, so that an exception above leaves no threads behind.
    this.#pool = new piscina.Piscina({
      filename: new URL('entry.mjs', import.meta.url).href,
      workerData,
      minThreads: threads,
      maxThreads: threads,
      idleTimeout: Number.POSITIVE_INFINITY,
      execArgv: [],
      env: {},
      recordTiming: false,
    });
    this.#tasks = tasks.map((task, rank) => {
      const transferList = connections.flatMap((ends) => ends[rank].transfer ?? []);
      return this.#pool.run(task, { transferList: transferList as never });
    });
    this.#failure = new Promise((_, failed) => {
      this.#tasks.forEach((running, rank) => {
        running.catch((cause: Error) =>
          failed(new CellFailed(`Thread ${rank} (${this.#roles[rank]}) failed: ${cause.message}`, { cause })),
        );
      });
      this.#pool.on('error', (cause: Error) => failed(new CellFailed(`A thread crashed: ${cause.message}`, { cause })));
    });
    // The pending trial reports the failure; only note here that the pool is broken.
    this.#failure.catch(() => {
      this.#broken = true;
    });
    const mebibytes = (instanceWords * scenario.spec.instances) / 2 ** 18;
    this.#hangMs = this.#startMs().then((startMs) => hangMs ?? hangTimeoutMs(startMs, mebibytes));
  }

  /** Waits until all threads have started or one has failed, at most MAX_START_MS. Returns how long that took. */
  async #startMs(): Promise<number> {
    const ranMs = runningTime(MOST_PER_LOOK * MAX_START_MS);
    // [relaxed] pairs with the workers' add to `loaded`; publishes nothing
    while (Atomics.load(this.#loaded, 0) < this.threads && !this.#broken && ranMs() < MAX_START_MS)
      await sleep(POLL_MS);
    return ranMs();
  }

  get threads(): number {
    return this.#roles.length;
  }

  /**
   * Runs one trial of at least `durationMs` milliseconds (threads poll the stop flag only now and then). Returns the
   * threads' results in rank order.
   *
   * @throws CellFailed if a thread throws, crashes, or does not return in time after the stop flag.
   */
  async trial(durationMs: number): Promise<ThreadTrial[]> {
    const isShort = durationMs <= MAX_BLOCKING_MS && this.#trial > 0;
    return this.#run(() => (isShort ? this.#block(durationMs) : Promise.race([sleep(durationMs), this.#failure])));
  }

  /**
   * Moves each thread to a CPU and initializes the subject's words on a page that no trial of this cell has touched;
   * then runs one short trial. The main thread blocks meanwhile: a turn of its event loop would take as long as the
   * trial. Call `trial` once before.
   *
   * @throws CellFailed like `trial`.
   */
  async move(cpus: readonly number[], durationMs: number): Promise<ThreadTrial[]> {
    const control = this.#control;
    const { offset, count, bytesEach } = this.#slots;
    if (count === 0)
      throw new RangeError('Expected a cell that was opened with `moves`, found none: set how many you need.');
    if (this.#trial === 0) throw new RangeError('Expected a trial before the first move, found none: warm up first.');
    const place = this.#moves++ % count;
    control[at.SLOT] = offset + place * bytesEach + slotLine(place); // plain: published by the store of TRIAL
    cpus.forEach((cpu, rank) => {
      this.#own[rank][at.GO_TO] = cpu + 1; // plain: as above
    });
    return this.#run(() => this.#block(durationMs));
  }

  #block(durationMs: number): void {
    Atomics.wait(this.#control, at.STOP, 0, durationMs); // a sleep: never notified
  }

  /** Runs a trial; `pass` waits for the trial's duration. */
  async #run(pass: () => unknown): Promise<ThreadTrial[]> {
    const control = this.#control;
    // [relaxed] all threads wait for TRIAL; published by its store below
    for (const word of [at.STOP, at.ARRIVED, at.FINISHED, at.PRODUCING]) Atomics.store(control, word, 0);
    // [release] starts the trial; pairs with the workers' [acquire] load of TRIAL.
    Atomics.store(control, at.TRIAL, ++this.#trial);
    Atomics.notify(control, at.TRIAL);
    await this.#until(at.STARTED, this.#trial, 2 * this.#trial - 1, 'reach the start line');
    await pass();
    Atomics.store(control, at.STOP, 1); // [release] pairs with the loops' load of STOP
    await this.#until(at.FINISHED, this.threads, 2 * this.#trial, 'stop');
    await immediate(); // handles signals, now that nothing is timed
    return this.#roles.map((role, rank) => {
      const times = Object.fromEntries(TIMES.map((name, i) => [name, this.#times[rank][i]])) as Times;
      return { ...outcomeOf(this.#own[rank], rank, role), times }; // published by the thread's add to FINISHED
    });
  }

  /**
   * Ends the threads and the pool. Returns each thread's outcome of pinning and memory placement, in rank order; null
   * for a thread that did not exit by itself and was terminated.
   */
  async close(): Promise<readonly (ThreadReport | null)[]> {
    const control = this.#control;
    Atomics.store(control, at.STOP, 1); // [release] pairs with the loops' load of STOP
    Atomics.store(control, at.TRIAL, at.EXIT); // [release] pairs with the workers' [acquire] loads of TRIAL
    Atomics.notify(control, at.TRIAL);
    // [release] opens the start line for threads that wait there for one that failed; pairs with startTogether's loads:
    // a thread that leaves the line sees EXIT and does not begin.
    Atomics.store(control, at.STARTED, this.#trial);
    Atomics.notify(control, at.STARTED);

    const reports: (ThreadReport | null)[] = this.#tasks.map(() => null);
    const exits = this.#tasks.map((task, rank) =>
      task.then(
        (report) => {
          reports[rank] = report;
        },
        () => {}, // already reported
      ),
    );
    // Do not terminate threads at once: terminating one inside a native call crashes the process (the addon's exception
    // finds no environment), and threads make such calls on their way out.
    const hangMs = await this.#hangMs;
    const timeoutMs = this.#broken ? GRACE_SHARE * hangMs : hangMs;
    await Promise.race([Promise.all(exits), sleep(timeoutMs, undefined, { ref: false })]);
    await this.#pool.destroy();
    return reports;
  }

  /** Waits until a control word has its value; a thread whose stage is below `stage` is late. */
  async #until(word: number, value: number, stage: number, what: string): Promise<void> {
    const hangMs = await this.#hangMs;
    const ranMs = runningTime(MOST_PER_LOOK * hangMs);
    for (;;) {
      // [acquire] makes the threads' earlier writes visible; pairs with their [release] store of STARTED and adds to
      // FINISHED.
      const seen = Atomics.load(this.#control, word);
      if (seen === value) return;
      if (ranMs() > hangMs) {
        this.#broken = true;
        const late = this.#roles.flatMap((role, rank) => {
          const reached = Atomics.load(this.#own[rank], at.STAGE); // [relaxed] only to name the thread that hangs
          return reached < stage ? [`${rank} (${role})`] : [];
        });
        throw new CellFailed(
          `Expected all threads to ${what} within ${hangMs / 1000} s, found thread ${late.join(' and ')} hanging.`,
        );
      }
      // In the first trial, threads are still loading modules and may need this thread's event loop. Later the value changes
      // within microseconds: wait on the word, and let the event loop turn only if it does not.
      if (this.#trial > 1 && Atomics.wait(this.#control, word, seen, POLL_MS) !== 'timed-out') continue;
      await Promise.race([this.#trial > 1 ? immediate() : sleep(POLL_MS), this.#failure]);
    }
  }
}

function hasCpuEach(cpus: CellSetup['cpus']): boolean {
  return cpus.length <= (cpus.includes(null) ? availableParallelism() : new Set(cpus).size);
}

/** Where mbind is not available, the first touch on `memoryCpu` places the words instead. */
function bindInstances(setup: CellSetup, arena: Arena, instances: readonly Region[], pageBytes: number): void {
  const { memory, memoryCpu } = setup;
  if (!memory) return;
  for (const { offset, sizeWords } of instances) {
    const into = offset % pageBytes; // regions share no page
    const pages = new Uint8Array(arena.memory.buffer, offset - into, into + 4 * sizeWords);
    const { isBound, notes } = bindTo(pages, memory);
    if (!isBound && memoryCpu === undefined)
      throw new CannotMeasure(`No thread can place this memory by first touch, so it needs mbind. ${notes.join(' ')}`);
  }
}
