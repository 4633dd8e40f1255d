/**
 * Runs calls of an algorithm step by step, in the order that a test chooses, and records their accesses and pauses. It uses
 * the model checker's compiler, but the real constants instead of those in `[explored as N]`.
 */
import { CHANGED, TIMED_OUT, WOKEN } from '../../../src/atomics/wait.ts';
import { compileThread } from '../../../src/check/explore/compile/compile.ts';
import { Library } from '../../../src/check/explore/compile/library.ts';
import { updated } from '../../../src/check/explore/read-modify-write.ts';
import { OP, SLOT, type ThreadCode } from '../../../src/check/explore/thread-code.ts';
import type { FoundSubject } from '../../../src/kernel/registry.ts';
import { footprint, type Sizes, setUp } from '../../../src/kernel/set-up.ts';

/** A call that has not returned after so many steps is waiting for another one. */
const MAX_STEPS = 2000;
const ITEM_WORDS = 64;

export interface Step {
  /** A value of `OP`. */
  readonly op: number;
  /** The index in the structure, or -1 for a pause. */
  readonly word: number;
}

/** One structure. Each call is a thread of its own, and only one runs at a time. */
export class Stepper {
  /** The structure's words, followed by `items`. */
  readonly memory: Int32Array;
  readonly words: Int32Array;
  /** The array that calls get as `from` or `into`. */
  readonly items: Int32Array;
  /** The calls in a wait without a timeout, oldest first. */
  readonly sleepers = new Set<SteppedCall>();
  /** Only a timed wait advances this clock, and it always times out. */
  elapsedUs = 0;
  readonly #library: Library;
  readonly #compiled = new Map<string, ThreadCode>();

  constructor({ path, spec }: FoundSubject, sizes: Sizes, tunables: Readonly<Record<string, number>> = {}) {
    this.memory = new Int32Array(footprint(spec, sizes) + ITEM_WORDS);
    this.words = this.memory.subarray(0, -ITEM_WORDS);
    this.items = this.memory.subarray(-ITEM_WORDS);
    setUp(spec, this.words, sizes);
    for (const [name, value] of Object.entries(tunables)) this.words[spec.tunables![name].word] = value;
    this.#library = new Library({ driver: path }, undefined, { annotation: null, intrinsics: new Set() });
  }

  /** Returns a call that has made no step yet. `args` are the function's numbers, without its arrays. */
  start(name: string, ...args: number[]): SteppedCall {
    const key = `${name}(${args})`;
    const code = this.#compiled.get(key) ?? this.#compile(name, args);
    this.#compiled.set(key, code);
    return new SteppedCall(this, code);
  }

  /** Runs a call that must return. */
  complete(name: string, ...args: number[]): SteppedCall {
    const call = this.start(name, ...args).run();
    if (!call.isDone) throw new Error(`${name}(${args}) did not return.`);
    return call;
  }

  /** Runs a call that must wait for another one. */
  block(name: string, ...args: number[]): SteppedCall {
    const call = this.start(name, ...args).run();
    if (call.isDone) throw new Error(`${name}(${args}) did not wait.`);
    return call;
  }

  #compile(name: string, args: number[]): ThreadCode {
    const driver = this.#library.driver.source.path;
    const program = { name, driver, regions: {}, privateWords: 0, threads: [[{ name, args }]] };
    const items = { at: this.words.length, length: ITEM_WORDS };
    const regions = { words: { at: 0, length: this.words.length }, from: items, into: items };
    return compileThread(program, 0, regions, this.#library);
  }
}

export class SteppedCall {
  readonly steps: Step[] = [];
  readonly #stepper: Stepper;
  readonly #code: ThreadCode;
  readonly #slots: Int32Array;

  constructor(stepper: Stepper, code: ThreadCode) {
    this.#stepper = stepper;
    this.#code = code;
    this.#slots = new Int32Array(code.slots);
    code.advance(this.#slots, 0);
  }

  get isDone(): boolean {
    return this.#slots[SLOT.OP] === OP.RETURNED && !this.isAsleep;
  }

  get isAsleep(): boolean {
    return this.#stepper.sleepers.has(this);
  }

  get result(): number | undefined {
    return this.isDone ? this.#slots[SLOT.A] : undefined;
  }

  /** Runs until the call returns, sleeps or has made `maxSteps` more steps. */
  run(maxSteps = MAX_STEPS): this {
    for (let made = 0; made < maxSteps && !this.isDone && !this.isAsleep; made++) {
      const op = this.#slots[SLOT.OP];
      const word = op === OP.PAUSE ? -1 : this.#slots[SLOT.AT];
      if (op !== OP.NOW && word < this.#stepper.words.length) this.steps.push({ op, word });
      this.#slots[SLOT.RESULT] = this.#execute(op, word);
      this.#code.advance(this.#slots, 0);
    }
    return this;
  }

  /** Runs until the next step is an `op`, and leaves that step undone. */
  runUntil(op: number): this {
    for (let made = 0; this.#slots[SLOT.OP] !== op; made++) {
      if (made === MAX_STEPS) throw new Error(`The call never reaches operation ${op} of OP.`);
      this.run(1);
    }
    return this;
  }

  #execute(op: number, word: number): number {
    const { memory, elapsedUs } = this.#stepper;
    const first = this.#slots[SLOT.A];
    const second = this.#slots[SLOT.B];
    const value = memory[word];
    switch (op) {
      case OP.FAULT:
        throw new Error(`Fault ${first} of FAULT at ${this.#code.sites[this.#slots[SLOT.SITE]].text}.`);
      case OP.PAUSE:
        return 0;
      case OP.NOW:
        return 1000 * elapsedUs;
      case OP.WAIT:
        return value === first ? this.#sleep(second) : CHANGED;
      case OP.NOTIFY:
        return this.#notify(word, first);
      case OP.READ:
      case OP.LOAD:
        return value;
      case OP.WRITE:
      case OP.STORE:
        memory[word] = first;
        return first;
      default:
        if (op !== OP.COMPARE_EXCHANGE || value === first) memory[word] = updated(op, value, first, second);
        return value;
    }
  }

  #sleep(timeoutUs: number): number {
    if (timeoutUs >= 0) {
      this.#stepper.elapsedUs += timeoutUs;
      return TIMED_OUT;
    }
    this.#stepper.sleepers.add(this);
    return WOKEN;
  }

  #notify(word: number, count: number): number {
    const { sleepers } = this.#stepper;
    const woken = [...sleepers].filter(({ steps }) => steps.at(-1)?.word === word).slice(0, count);
    for (const call of woken) sleepers.delete(call);
    return woken.length;
  }
}
