/** The two ways in which a counter keeps an exact total with an algorithm that counts modulo 2³². */
import perThread from '../../atomics/counters/per-thread.ts';
import striped from '../../atomics/counters/striped.ts';
import type { CounterSpec, i32, Words } from '../../contract.ts';
import { type Algorithm, type Calls, callsOf, compiled } from '../algorithm.ts';
import { COUNTER_KERNEL } from '../compiled.ts';
import { OWN } from '../control.ts';
import type { SharedData } from '../shared.ts';
import { SEAT_WORDS } from '../threads/seat-layout.ts';
import { Checkpoints, checkpointWords, MAX_DRIFT } from './checkpoints.ts';
import { isUsed, isWide, SHARD_CHECKPOINTS, sumUsedShards, sumUsedStripes, UNKNOWN, WIDE } from './counter-kernel.ts';

/** The role of the threads that add. */
export const ADDERS = 1;

/** This thread's access to the total. */
export interface Total {
  /** This thread has just taken the seat. */
  enter(seat: i32): void;
  leave(): void;
  /** A thread that adds has been terminated or has crashed. */
  noteCrash?(): void;
  /** Returns false, and adds nothing, if this thread has no seat or the amount needs a checkpoint. */
  tryAdd(amount: i32): boolean;
  addWithCheckpoint(amount: number): void;
  /** Returns the total, or UNKNOWN if only `read` can tell. */
  readNarrow(): i32;
  read(): bigint;
}

/**
 * The words of the algorithm `per-thread`, with faster calls than its own: one shard for each seat of ADDERS. Each shard has
 * checkpoints of its own in the rest of its cache line, so threads never contend.
 */
class Shards implements Total {
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly words: Words;
  declare private readonly seats: Words;
  declare private readonly wordsAt: number;
  declare private readonly seatsAt: number;
  declare private readonly strideWords: i32;
  declare private readonly count: i32;
  declare private readonly calls: Calls<'sumUsedShards'>;
  readonly #checkpoints: Checkpoints[] = [];
  /** This thread's shard; -1 without a seat. */
  #at: i32 = -1;
  /** The lowest count that this thread's shard may reach without a checkpoint, modulo 2³². */
  #floor: i32 = 0;

  constructor(data: SharedData) {
    const { CELLS, STRIDE_BYTES, THREADS } = perThread.layout;
    this.words = data.words.subarray(CELLS);
    this.seats = data.seats[ADDERS];
    this.wordsAt = this.words.byteOffset;
    this.seatsAt = this.seats.byteOffset;
    this.strideWords = data.words[STRIDE_BYTES] >> 2; // plain: constant after init
    this.count = data.words[THREADS]; // plain: constant after init
    this.calls = compiled(COUNTER_KERNEL, data.memory) ?? {
      sumUsedShards: (_, __, strideWords, count) => sumUsedShards(this.words, this.seats, strideWords, count),
    };
  }

  enter(seat: i32): void {
    this.#floor = (this.#checkpointsOf(seat).origin() - MAX_DRIFT) | 0;
    this.#at = Math.imul(seat, this.strideWords);
  }

  leave(): void {
    this.#at = -1;
  }

  /** It runs in JavaScript, because a call of WebAssembly takes longer than a plain store. */
  tryAdd(amount: i32): boolean {
    const at = this.#at;
    if (at < 0) return false;
    const next = (this.words[at] + amount) | 0; // plain: only the seat's owner writes its shard
    // The shard stays less than 2³¹ above the floor, so any 32-bit amount that leaves this range makes the difference negative.
    if (((next - this.#floor) | 0) < 0) return false;
    this.words[at] = next; // plain: as above. V8 does not move a store to a typed array out of a loop
    return true;
  }

  addWithCheckpoint(amount: number): void {
    const seat = this.#at / this.strideWords;
    this.#checkpointsOf(seat).take(0, amount);
    this.enter(seat);
  }

  readNarrow(): i32 {
    return this.calls.sumUsedShards(this.wordsAt, this.seatsAt, this.strideWords, this.count);
  }

  read(): bigint {
    let total = 0n;
    for (let seat = 0; seat < this.count && isUsed(this.seats, seat); seat++)
      total += this.#checkpointsOf(seat).total();
    return total;
  }

  #checkpointsOf(seat: i32): Checkpoints {
    const at = seat * this.strideWords;
    // [relaxed] [racy: at] pairs with the plain store in tryAdd
    const readCount = (): i32 => Atomics.load(this.words, at);
    this.#checkpoints[seat] ??= new Checkpoints(this.words.subarray(at + SHARD_CHECKPOINTS), 1, readCount);
    return this.#checkpoints[seat];
  }
}

/** The checkpoints, and a word that is 1 once a dead thread may hold the algorithm's lock. */
export function sharedCountWords(threads: i32): i32 {
  return checkpointWords(threads) + 1;
}

/**
 * Any other algorithm, with checkpoints in the control block. After each checkpoint that it takes, a thread may move the count
 * by its share of MAX_DRIFT.
 */
class SharedCount implements Total {
  // `declare`: as in Shards.
  declare private readonly wordsAt: number;
  declare private readonly control: Words;
  declare private readonly calls: Calls<'add' | 'read'>;
  declare private readonly isCompiled: boolean;
  readonly #checkpoints: Checkpoints;
  readonly #share: i32;
  readonly #isBlocking: boolean;
  readonly #bypassAt: i32;
  #seat: i32 = -1;
  /** What is left of this thread's share; -1 without a seat, and while the algorithm is bypassed. */
  #allowance: i32 = -1;

  constructor(data: SharedData, algorithm: Algorithm<CounterSpec>) {
    const threads = data.seats[ADDERS].length / SEAT_WORDS;
    this.wordsAt = data.words.byteOffset;
    this.control = data.control;
    this.calls = callsOf(algorithm, data, 'add', 'read');
    this.isCompiled = data.memory !== undefined;
    this.#checkpoints = new Checkpoints(data.control.subarray(OWN), threads, () => this.readCount());
    this.#share = Math.floor(MAX_DRIFT / threads) | 0;
    this.#isBlocking = algorithm.spec.progress === 'blocking';
    this.#bypassAt = OWN + checkpointWords(threads);
  }

  /** The seat's last owner may have used up its share. */
  enter(seat: i32): void {
    this.#seat = seat;
    this.addWithCheckpoint(0);
  }

  leave(): void {
    this.#allowance = -1;
  }

  /** The dead thread may have left a lock or a request behind, so checkpoints make the further additions. */
  noteCrash(): void {
    if (!this.#isBlocking) return;
    Atomics.store(this.control, this.#bypassAt, 1); // [release] pairs with the load in addWithCheckpoint
    this.#allowance = -1;
  }

  tryAdd(amount: i32): boolean {
    const left = this.#allowance - Math.abs(amount);
    if (left < 0) return false;
    this.#allowance = left;
    this.calls.add(this.wordsAt, this.#seat, amount);
    return true;
  }

  addWithCheckpoint(amount: number): void {
    const share = Atomics.load(this.control, this.#bypassAt) === 0 ? this.#share : -1; // [acquire] pairs with noteCrash
    // A small amount goes through the algorithm, so that the count stays the total for as long as it can.
    const isSmall = Math.abs(amount) <= share;
    this.#checkpoints.take(this.#seat, isSmall ? 0 : amount);
    this.#allowance = share;
    if (isSmall) this.tryAdd(amount);
  }

  readNarrow(): i32 {
    const count = this.readCount();
    // plain, beside a kernel, whose load it would double: that load has acquired any store of WIDE that preceded the count
    const hasWidened = this.isCompiled ? this.control[OWN + WIDE] !== 0 : isWide(this.control, OWN);
    return hasWidened ? UNKNOWN : count;
  }

  read(): bigint {
    return this.#checkpoints.total();
  }

  protected readCount(): i32 {
    return this.calls.read(this.wordsAt);
  }
}

/** The algorithm `striped`, read without the stripes that no thread has used. By default it has 64, however few threads add. */
class Stripes extends SharedCount {
  // `declare`: as in Shards.
  declare private readonly stripesAt: number;
  declare private readonly seatsAt: number;
  declare private readonly strideWords: i32;
  declare private readonly count: i32;
  declare private readonly reads: Calls<'sumUsedStripes'>;

  constructor(data: SharedData, algorithm: Algorithm<CounterSpec>) {
    super(data, algorithm);
    const { CELLS, MASK, STRIDE_BYTES } = striped.layout;
    const stripes = data.words.subarray(CELLS);
    const seats = data.seats[ADDERS];
    this.stripesAt = stripes.byteOffset;
    this.seatsAt = seats.byteOffset;
    this.strideWords = data.words[STRIDE_BYTES] >> 2; // plain: constant after init
    this.count = Math.min(data.words[MASK] + 1, seats.length / SEAT_WORDS); // plain: constant after init
    this.reads = compiled(COUNTER_KERNEL, data.memory) ?? {
      sumUsedStripes: (_, __, strideWords, count) => sumUsedStripes(stripes, seats, strideWords, count),
    };
  }

  protected override readCount(): i32 {
    return this.reads.sumUsedStripes(this.stripesAt, this.seatsAt, this.strideWords, this.count);
  }
}

export function createTotal(data: SharedData, algorithm: Algorithm<CounterSpec>): Total {
  if (algorithm.spec === perThread) return new Shards(data);
  return algorithm.spec === striped ? new Stripes(data, algorithm) : new SharedCount(data, algorithm);
}
