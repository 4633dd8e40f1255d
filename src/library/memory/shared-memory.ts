/**
 * A WebAssembly memory as a part of a value that is cloned.
 *
 * Structured cloning calls getters. With one for the memory, a sender finds the memories at any depth of a value without
 * searching it, and can leave them out.
 */

declare global {
  namespace WebAssembly {
    /** Programs without the types of a browser have no other declaration. */
    interface Memory {}
  }
}

export type Memory = WebAssembly.Memory;

/** A memory on its way between threads: in each message it arrives as another object, but with the same id. */
export interface SharedMemory {
  readonly id: number;
  /** Undefined in a clone from `cloneOmitting`, until `attachMemory`. */
  readonly memory: Memory | undefined;
}

/** Cloning skips symbols. All copies of the package in a thread share this one. */
const ATTACHED = Symbol.for('crosscore.memory');

type Attached = SharedMemory & { readonly [ATTACHED]?: Memory };

/** The call of `cloneOmitting` that is in progress. */
let cloning: { readonly omits: (shared: SharedMemory) => boolean; readonly found: SharedMemory[] } | undefined;

const GETTER: PropertyDescriptor = {
  enumerable: true,
  get(this: Attached): Memory | undefined {
    cloning?.found.push(this);
    return cloning?.omits(this) ? undefined : this[ATTACHED];
  },
};

/** Gives `target` its memory, in the form that `cloneOmitting` finds, and returns it. */
export function attachMemory(target: { readonly id: number }, memory: Memory | undefined): SharedMemory {
  if (memory !== undefined && !isAttached(target)) {
    Object.defineProperty(target, ATTACHED, { value: memory });
    Object.defineProperty(target, 'memory', GETTER);
  }
  return target as SharedMemory;
}

export function isAttached(shared: object): boolean {
  return ATTACHED in shared;
}

/** Returns the memory even during `cloneOmitting`, in which a getter of the program may create or open an object. */
export function unwrapMemory(shared: SharedMemory): Memory | undefined {
  return (shared as Attached)[ATTACHED] ?? shared.memory;
}

/**
 * Calls `clone`, whose structured clone lacks the memories that `omits` selects.
 *
 * @param found - receives all that the value has, omitted or not. Clone it after the value, as a part of the same message,
 * and its clone lists the objects for `attachMemory`.
 */
export function cloneOmitting<T>(omits: (shared: SharedMemory) => boolean, found: SharedMemory[], clone: () => T): T {
  const outer = cloning;
  scheduleReset();
  cloning = { omits, found };
  try {
    return clone();
  } finally {
    cloning = outer;
  }
}

let isResetScheduled = false;

/** A `vm` timeout or Ctrl-C in the REPL skips `finally` blocks, after which every later clone would lack its memories. */
function scheduleReset(): void {
  if (isResetScheduled) return;
  isResetScheduled = true;
  void Promise.resolve().then(() => {
    isResetScheduled = false;
    cloning = undefined;
  });
}
