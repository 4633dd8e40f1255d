/** The owner's side of end-link.ts: asks one thread to end, and waits for that. */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import { codedError } from '../memory/errors.ts';
import {
  CRASHED,
  CUT_OFF,
  END_WORDS,
  ENDED,
  ENDING,
  type EndLink,
  FAULT,
  FOLLOW,
  LAST_TURN,
  LIST,
  NEEDS_LOOP,
  PARKED,
  recordFault,
  SERVING,
  SETTLING,
  STATE,
  setState,
  stateIn,
  TERMINATED,
  TIME_IS_UP,
  WORKING,
} from './end-link.ts';
import { ANSWER_MS, type EndWarnings, type Occasion, WARN_AFTER_MS } from './end-warnings.ts';
import { nowMs } from './host.ts';

/** A thread whose event loop is blocked cannot exit at its deadline, so it is terminated this much later. */
const EXIT_GRACE_MS = 2000;

type Step = readonly [afterMs: number, act: () => void];

/** The steps for a thread that takes long. They stop once it has parked or ended. */
interface Watch {
  readonly occasion: Occasion;
  readonly steps: readonly Step[];
  readonly startMs: number;
}

export class ThreadEnd {
  /** The thread's side. Its port must be transferred. */
  readonly link: EndLink;
  readonly #words: Words = allocateWords(END_WORDS);
  readonly #port: MessagePort;
  readonly #warnings: EndWarnings;
  readonly #timeoutMs: number;
  readonly #terminate: () => void;
  /** The state that this side has last stored. */
  #asked: i32 = WORKING;
  #watch: Watch | undefined;

  /** @param terminate - ends a thread that has missed `closeTimeoutMs`. */
  constructor(warnings: EndWarnings, closeTimeoutMs: number, terminate: () => void) {
    const { port1, port2 } = new MessageChannel();
    this.link = { words: this.#words, port: port2 };
    this.#port = port1;
    this.#warnings = warnings;
    this.#timeoutMs = closeTimeoutMs;
    this.#terminate = terminate;
  }

  /** Whether it was asked to end or to settle. */
  get wasAsked(): boolean {
    return this.#asked !== WORKING;
  }

  get isParked(): boolean {
    return stateIn(this.#words) === PARKED;
  }

  get hasEnded(): boolean {
    return stateIn(this.#words) === ENDED;
  }

  get isSettled(): boolean {
    return isSettled(stateIn(this.#words));
  }

  /** Whether it is parked, and must end while this thread's event loop runs. */
  get needsLoop(): boolean {
    return this.isParked && Atomics.load(this.#words, NEEDS_LOOP) !== 0; // [relaxed] pairs with the store in `park`
  }

  /** Of a thread that has ended: the error that says why its writes may be lost. */
  get loss(): Error | undefined {
    const { owner } = this.#warnings;
    const fault = Atomics.load(this.#words, FAULT); // [relaxed] ordered by the state; pairs with recordFault's store
    if (fault === CRASHED) return crashedAfterWork(owner);
    if (fault !== CUT_OFF) return undefined;
    return codedError(
      'ERR_CROSSCORE_TIMEOUT',
      `A thread of the ${owner} was terminated because it was still running after ${this.#timeoutMs} ms, so writes may be lost. Close or unref() what its module keeps open, or raise closeTimeoutMs.`,
    );
  }

  /** Call it before the thread gets work. Returns whether it had been asked to settle. */
  resume(): boolean {
    if (this.#asked !== SETTLING) return false;
    this.#ask(WORKING);
    if (this.#watch?.occasion === 'retire') this.#watch = undefined;
    return true;
  }

  /**
   * Lets the thread park once its event loop is empty, unless `resume` comes first. Returns a promise of its next state,
   * unless it has parked or ended.
   */
  settle(occasion: Occasion): Promise<unknown> | undefined {
    if (this.#asked === WORKING) this.#ask(SETTLING);
    const state = stateIn(this.#words);
    if (isSettled(state)) return undefined;
    this.#startWatch(occasion);
    // pairs with the notify in changeState
    return Promise.resolve(Atomics.waitAsync(this.#words, STATE, state).value);
  }

  /** Starts the warning and the deadline of `close` for a thread that must stay alive until `end`. */
  serveStreams(): void {
    if (this.#asked === WORKING) this.#ask(SERVING);
    this.#startWatch('close');
  }

  /** Lets the thread exit once its event loop is empty. Without an occasion, that may take any time without a warning. */
  end(occasion?: Occasion): void {
    if (this.#asked < ENDING) this.#ask(ENDING);
    if (occasion) this.#startWatch(occasion);
  }

  /** As `end`, for an `exit` listener. Returns a function that blocks until the thread has ended. */
  endBlocking(): () => void {
    this.#ask(LAST_TURN);
    const watch = this.#createWatch('close');
    return () => {
      for (const [state, ms] of this.#waits(watch)) Atomics.wait(this.#words, STATE, state, ms); // pairs with changeState
    };
  }

  /** Call it after `worker.terminate()`. */
  markTerminated(): void {
    this.#ask(TERMINATED);
    this.#startWatch('terminate');
  }

  markEnded(): void {
    setState(this.#words, ENDED);
  }

  /** It does not keep the process alive. */
  async whenEnded(): Promise<void> {
    for (let state = stateIn(this.#words); state !== ENDED; state = stateIn(this.#words))
      await Atomics.waitAsync(this.#words, STATE, state).value; // pairs with the notify in changeState
  }

  #ask(state: i32): void {
    this.#asked = state;
    if (setState(this.#words, state) === PARKED) this.#watch = undefined;
    this.#port.postMessage(FOLLOW);
  }

  /** New work does not restart a watch, or an unreferenced timer that calls the pool would put its steps off forever. */
  #startWatch(occasion: Occasion): void {
    if (this.#watch?.occasion === occasion || this.#watch?.occasion === 'terminate') return;
    if (occasion !== 'retire' || !this.#watch) void this.#follow(this.#createWatch(occasion));
  }

  /** Fake timers would cut a thread's writes short, so it uses none. */
  async #follow(watch: Watch): Promise<void> {
    // pairs with the notify in changeState
    for (const [state, ms] of this.#waits(watch)) await Atomics.waitAsync(this.#words, STATE, state, ms).value;
  }

  #createWatch(occasion: Occasion): Watch {
    const timeoutMs = occasion === 'close' ? this.#timeoutMs : Number.POSITIVE_INFINITY;
    const warning: Step[] = [
      [WARN_AFTER_MS - ANSWER_MS, () => this.#askForResources()],
      [WARN_AFTER_MS, () => this.#warnings.warn(occasion)],
    ];
    const deadline: Step[] = [
      [timeoutMs, () => this.#port.postMessage(TIME_IS_UP)],
      [timeoutMs + EXIT_GRACE_MS, () => this.#cutOff()],
    ];
    this.#watch = {
      occasion,
      steps: timeoutMs > WARN_AFTER_MS ? [...warning, ...deadline] : deadline,
      startMs: nowMs(),
    };
    return this.#watch;
  }

  /** Takes the steps. In between, it yields a state and a time: the caller waits until one has changed or the other has passed. */
  *#waits(watch: Watch): Generator<readonly [state: i32, timeoutMs: number]> {
    for (let next = 0; next < watch.steps.length && this.#watch === watch; ) {
      const state = stateIn(this.#words);
      if (isSettled(state)) return;
      const [afterMs, act] = watch.steps[next];
      const leftMs = watch.startMs + afterMs - nowMs();
      if (leftMs > 0) {
        yield [state, leftMs];
        continue;
      }
      act();
      next++;
    }
  }

  #askForResources(): void {
    this.#port.postMessage(LIST);
    this.#warnings.expect(() => (this.#asked === SERVING ? 'stream' : receiveMessageOnPort(this.#port)?.message));
  }

  #cutOff(): void {
    recordFault(this.#words, CUT_OFF);
    this.#terminate();
  }
}

function isSettled(state: i32): boolean {
  return state === PARKED || state === ENDED;
}

export function crashedAfterWork(owner: EndWarnings['owner'], options?: ErrorOptions): Error {
  const message = `A thread of the ${owner} has crashed outside a task, so its writes may be lost.`;
  return codedError('ERR_CROSSCORE_THREAD_ENDED', message, options);
}
