/**
 * What all handles have in common. A handle is an object of one thread; what it refers to is shared. Sent to another
 * thread it arrives as plain data, which `open` turns into a handle of that thread.
 */

import { scheduler } from 'node:timers/promises';
import { isMainThread, threadId } from 'node:worker_threads';
import type { i32, SubjectSpec, Words } from '../contract.ts';
import type { Algorithm } from './algorithm.ts';
import { LAYOUT_VERSION, OWN, READY, RESERVED, ROOM } from './control.ts';
import { defaultThreads } from './defaults.ts';
import { warnOfFallback } from './fallback-warning.ts';
import { allocateWords, wordsAfter } from './memory/blocks.ts';
import { codedError, typeError } from './memory/errors.ts';
import { knownMemory, memoryOf } from './memory/memories.ts';
import { addMemoryPressure } from './memory/pressure.ts';
import type { SharedMemory } from './memory/shared-memory.ts';
import { uniqueId } from './memory/unique-id.ts';
import { WeakValues } from './memory/weak-values.ts';
import { isClosed } from './queues/in-flight.ts';
import { afterExitListeners, amongExitListeners } from './threads/exit.ts';
import { perThread } from './threads/host.ts';
import { Recipients } from './threads/recipients.ts';
import { HOLD_WORDS } from './threads/seat-layout.ts';
import {
  createSeats,
  type Departure,
  holdsOf,
  seatedThreads,
  seatWords,
  takeSeat,
  vacateSeats,
} from './threads/seats.ts';
import {
  type Exit,
  exitCount,
  exitOf,
  hasWorkers,
  isRunning,
  markCommunicating,
  onWorkersChange,
} from './threads/threads.ts';
import { EXCLUSIVE, SHARED, wakeAll } from './waiting/event.ts';
import { publish } from './waiting/publish.ts';

/** What a handle consists of when it arrives in another thread. */
export interface SharedData {
  /** `ring`, `mutex` …: the function that made it. */
  readonly kind: string;
  /** The algorithm's name. */
  readonly algorithm: string;
  /** LAYOUT_VERSION of the copy of the package that made it. */
  readonly layout: number;
  readonly id: number;
  readonly words: Words;
  /** See control.ts. */
  readonly control: Words;
  /** A table for each role, MEMBERS first: see seats.ts. */
  readonly seats: readonly Words[];
  /** Of `words`, for compiled functions. */
  readonly memory: SharedMemory | undefined;
}

/** The role of every thread that has a handle. The roles of a kind of object follow. */
export const MEMBERS = 0;

/** A lock's method that returns the ids of the threads that hold it. The profiler calls it when a program hangs. */
export const HOLDERS: unique symbol = Symbol.for('crosscore.holders');

/** Besides those with a role. Further threads can use an object too, but what they hold is not released if they die. */
const MIN_MEMBERS = 128;

/** By id: one handle for each object, so that it knows all that the thread does with it. */
const handles = perThread('handles', () => new WeakValues<number, Shared>());

/** The first object of which this thread has had a handle. */
let firstId: number | undefined;

export abstract class Shared<Spec extends SubjectSpec = SubjectSpec> implements SharedData {
  readonly kind: string;
  /** The name of the object's algorithm. */
  readonly algorithm: string;
  readonly layout: number;
  readonly id: number;
  readonly words: Words;
  readonly control: Words;
  readonly seats: readonly Words[];
  readonly memory: SharedMemory | undefined;
  readonly #chosen: Algorithm<Spec> | undefined;
  #holds: Words;
  readonly #recipients = new Recipients();

  /** One descriptor for all handles, so that they keep sharing their hidden classes. */
  static readonly #COPY_NOTICE: PropertyDescriptor = {
    enumerable: true,
    get(this: object): void {
      if (#recipients in this) this.#recipients.noteCopy();
    },
  };

  /** @param chosen - the algorithm, if a handle of its kind can have several. */
  protected constructor(data: SharedData, chosen?: Algorithm<Spec>) {
    const { kind, algorithm, seats, memory } = data;
    if (chosen && chosen.spec.name !== algorithm)
      throw typeError(
        `The ${kind} was created with ${algorithm}, not ${chosen.spec.name}. Open it with the same algorithm.`,
      );
    this.#chosen = chosen;
    this.kind = kind;
    this.algorithm = algorithm;
    this.layout = data.layout;
    this.id = data.id;
    this.words = data.words;
    this.control = data.control;
    this.seats = seats;
    this.memory = memory && knownMemory(memory);
    Object.defineProperty(this, 'copy', Shared.#COPY_NOTICE);
    if ('copy' in data) this.#recipients.addUntracked();
    firstId ??= this.id;
    if (this.id !== firstId) markCommunicating();
    const seat = takeSeat(seats[MEMBERS]);
    this.#holds = seat < 0 ? new Int32Array(HOLD_WORDS) : holdsOf(seats[MEMBERS], seat);
    handles.set(this.id, this, leaveIdleSeats.bind(undefined, seats));
    addMemoryPressure(this, data.words.byteLength);
    if (!isMainThread) amongExitListeners(leaveAmongListeners); // The main thread takes all others with it.
  }

  /**
   * For the initializers of private fields: V8 treats a field as constant only if it is initialized where it is declared,
   * which halves the time of a short call.
   */
  protected get chosen(): Algorithm<Spec> {
    return this.#chosen!;
  }

  /** What this thread holds: the words of its seat among MEMBERS. */
  protected get holds(): Words {
    return this.#holds;
  }

  protected get recipients(): Recipients {
    return this.#recipients;
  }

  /** Whether a worker that is still running has opened the object, or may have received it. For the main thread. */
  protected isInWorker(): boolean {
    const isWorker = (thread: number): boolean => thread !== threadId && isRunning(thread);
    return hasWorkers() && (this.#recipients.isAnyRunning || seatedThreads(this.seats[MEMBERS]).some(isWorker));
  }

  /** Whether any thread has called `close`. */
  get closed(): boolean {
    return isClosed(this.control);
  }

  /**
   * Give up this thread's slots, such as that of a producer, so that another thread can take them. The handle stays usable.
   * A thread that ends gives up everything by itself.
   *
   * @param thread - the `threadId` of a terminated worker whose parent has not imported this package.
   */
  leave(thread: number = threadId): void {
    publish();
    if (thread !== threadId) this.#vacateAll((owner) => (owner === thread ? 'crashed' : undefined));
    else this.#vacateAll((owner) => (owner === thread ? 'left' : undefined), MEMBERS + 1);
  }

  /** Calls `leave()`, for `using`. It closes nothing, because other threads may still use the object. */
  [Symbol.dispose](): void {
    this.leave();
  }

  /** A summary for logs. It cannot be opened, because shared memory cannot be sent as text. */
  toJSON(): object {
    return { kind: this.kind, algorithm: this.algorithm, id: this.id };
  }

  /**
   * This thread's number among those that share a role.
   *
   * @param full - the error if all seats are taken, by the threads of which it gets the ids.
   */
  protected seat(role: number, full: (taken: readonly number[]) => string, keepsPosition = false): i32 {
    recover();
    const seat = takeSeat(this.seats[role], keepsPosition);
    if (seat < 0) throw codedError('ERR_CROSSCORE_THREAD_LIMIT', full(seatedThreads(this.seats[role])));
    return seat;
  }

  /** Releases what the owner of a seat holds, before the seat becomes vacant. `isOwn`: the owner is this thread. */
  protected abstract vacate(role: number, seat: i32, departure: Departure, isOwn: boolean, thread: number): void;

  /** This thread is ending. */
  protected exit(exit: Exit): void {
    this.#vacateAll((owner) => (owner === threadId ? exit : undefined));
    this.#holds = new Int32Array(HOLD_WORDS); // later `exit` listeners may still use the handle
  }

  /** Releases what dead threads held. */
  protected reap(): void {
    this.#vacateAll(exitOf);
  }

  /** @param firstRole - MEMBERS for threads that have ended. */
  #vacateAll(departureOf: (thread: number) => Departure | undefined, firstRole = MEMBERS): void {
    let hasFreed = false;
    for (let role = this.seats.length - 1; role >= firstRole; role--)
      if (vacateSeats(this.seats[role], departureOf, (...seat) => this.vacate(role, ...seat))) hasFreed = true;
    if (!hasFreed) return;
    // A dead thread may have had the reservation, owed a signal or used one up. Every waiter starts afresh.
    // [seq-cst] before the wake-ups; pairs with the loads of Ticket
    if (firstRole === MEMBERS) Atomics.store(this.control, RESERVED, 0);
    for (const event of [READY, ROOM]) for (const kind of [EXCLUSIVE, SHARED]) wakeAll(this.control, event + kind);
  }
}

/** The protected methods that this module calls. */
const internals = (handle: Shared) =>
  handle as unknown as { exit(exit: Exit): void; reap(): void; isInWorker(): boolean };

export function isInWorker(handle: Shared): boolean {
  return internals(handle).isInWorker();
}

/** The ids of the running threads that have opened an object. */
export function usersOf({ seats }: SharedData): number[] {
  return seatedThreads(seats[MEMBERS]).filter(isRunning);
}

/** The handle was collected. A seat with holds is kept: the thread may open the object again, or die. */
function leaveIdleSeats(seats: readonly Words[]): void {
  for (const role of seats) {
    // plain: this thread's own words
    const isIdle = (seat: number): boolean => holdsOf(role, seat).every((word) => word === 0);
    vacateSeats(
      role,
      (owner, seat) => (owner === threadId && isIdle(seat) ? 'left' : undefined),
      () => {},
    );
  }
}

let exitsSeen = 0;

/** Releases what threads held that have died since the last call, in all objects of this thread. Returns whether any has. */
export function recover(): boolean {
  const exits = exitCount();
  if (exits === exitsSeen) return false;
  exitsSeen = exits;
  for (const handle of handles.values()) internals(handle).reap();
  return true;
}
onWorkersChange(recover);

/** For a handle of an object that existed before: threads may have died while no other thread had it. */
export function recovered<T extends Shared>(handle: T): T {
  internals(handle).reap();
  return handle;
}

/** The handles that this thread leaves only after the program's `exit` listeners. */
const leftLast = perThread('left-last', () => new WeakSet<Shared>());

/** Lets the program's `exit` listeners use an object before other threads learn that this one has ended. */
export function leaveLast(handle: Shared): void {
  if (isMainThread) return;
  leftLast.add(handle);
  afterExitListeners(leaveAfterListeners);
}

function leaveAmongListeners(code: number): void {
  leaveAtExit(code, (handle) => !leftLast.has(handle));
}

function leaveAfterListeners(code: number): void {
  leaveAtExit(code, (handle) => leftLast.has(handle));
}

function leaveAtExit(code: number, isDue: (handle: Shared) => boolean): void {
  publish();
  const errors: unknown[] = [];
  for (const handle of handles.values()) {
    try {
      if (isDue(handle)) internals(handle).exit(code === 0 ? 'finished' : 'crashed');
    } catch (error) {
      errors.push(error); // after the others, which it does not concern
    }
  }
  if (errors.length === 0) return;
  // The error interrupts a process.exit(), after which the thread would run on.
  void scheduler.yield().then(() => process.exit(1));
  throw errors[0];
}

export interface Layout {
  /** The number of seats of each role after MEMBERS. */
  readonly roles?: readonly number[];
  /** Words of the control block after OWN. */
  readonly ownWords?: number;
  /** Allocates the algorithm's words, with room for the control block behind them. */
  readonly create?: (spareWords: number) => Words;
  /**
   * The role whose seats a kernel writes. They follow `ownWords` without padding, so that the first threads record an atomic
   * operation on the cache line that it has just fetched. A barrier of two threads gains 1.25x.
   */
  readonly kernelRole?: number;
}

/** The shared part of a new object. */
export function createData(kind: string, algorithm: string, layout: Layout): SharedData {
  const { roles = [], ownWords = 0, kernelRole, create = (spareWords) => allocateWords(0, spareWords) } = layout;
  const maxMembers = Math.max(MIN_MEMBERS, defaultThreads());
  const counts = [maxMembers + roles.reduce((sum, seats) => sum + seats, 0), ...roles];
  const kernelSeatWords = kernelRole === undefined ? 0 : seatWords(counts[kernelRole]);
  const controlWords = OWN + ownWords;
  const words = create(controlWords + kernelSeatWords);
  const spare = wordsAfter(words, controlWords + kernelSeatWords);
  const control = spare.subarray(0, controlWords);
  const seats = createSeats(counts.filter((_, role) => role !== kernelRole));
  if (kernelRole !== undefined) seats.splice(kernelRole, 0, spare.subarray(controlWords));
  const memory = memoryOf(words);
  if (memory === undefined) warnOfFallback();
  return { kind, algorithm, layout: LAYOUT_VERSION, id: uniqueId(), words, control, seats, memory };
}

/** The memory for a kernel that writes `holds`. Undefined: use JavaScript, because a thread without a seat has them elsewhere. */
export function memoryWith(holds: Words, { words, memory }: SharedData): SharedMemory | undefined {
  return holds.buffer === words.buffer ? memory : undefined;
}

/** The handle that this thread has of an object, if it has one. */
export function handleOf(id: number): Shared | undefined {
  return handles.get(id);
}

/** Unlike `instanceof`, it is also true of a handle from another copy of the package. */
export function isHandle(value: unknown): value is Shared {
  const { id, layout } = (value ?? {}) as Partial<SharedData>;
  return layout === LAYOUT_VERSION && handleOf(id as number) === value;
}
