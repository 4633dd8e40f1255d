/** Whether a lab awaits the thenables of a row's function. The first one decides, for all threads and cases of the run. */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

const UNDECIDED = 0;
const AWAITED = 1;
const NOT_AWAITED = 2;
/** The thenables were not awaited, and their library has reported a rejection. */
const FAILED = 3;

const REASON_BYTES = 240;

let rows = 0;

export class ThenableVerdict {
  readonly #state: Int32Array;
  readonly #reason: Buffer;

  /**
   * Returns the key of a row's verdicts, which all workers that start later inherit. In a connection, their memory would
   * count as the row's own.
   */
  static allocate(functions: number): string {
    const key = `crosscore.thenables.${rows++}`;
    const buffers = Array.from({ length: functions }, () => new SharedArrayBuffer(4 + REASON_BYTES));
    setEnvironmentData(key, buffers);
    return key;
  }

  /** @param index - where the function first occurs in `threads`. */
  constructor(key: string, index: number) {
    const buffer = (getEnvironmentData(key) as SharedArrayBuffer[])[index];
    this.#state = new Int32Array(buffer, 0, 1);
    this.#reason = Buffer.from(buffer, 4);
  }

  /** It is `undefined` until the first thenable has settled or timed out. */
  get isAwaited(): boolean | undefined {
    const state = Atomics.load(this.#state, 0); // [relaxed] pairs with the compare-and-swap in #decide
    return state === UNDECIDED ? undefined : state === AWAITED;
  }

  get hasFailed(): boolean {
    return Atomics.load(this.#state, 0) === FAILED; // [relaxed] pairs with the store in fail
  }

  /** Why the thenables are not awaited. Read it between trials. */
  get reason(): string {
    return this.#reason.toString().replaceAll('\0', ''); // plain: published by the writer's add to FINISHED
  }

  accept(): void {
    this.#decide(AWAITED);
  }

  decline(reason: string): void {
    if (this.#decide(NOT_AWAITED)) this.#reason.write(reason); // plain: only the deciding thread writes
  }

  /** Call it only after a thread has declined. */
  fail(): void {
    Atomics.store(this.#state, 0, FAILED); // [relaxed] pairs with the loads in isAwaited and hasFailed
  }

  #decide(state: number): boolean {
    // [relaxed] pairs with the same operation of other threads, and with the load in isAwaited
    return Atomics.compareExchange(this.#state, 0, UNDECIDED, state) === UNDECIDED;
  }
}
