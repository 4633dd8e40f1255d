/**
 * The algorithms of handles, and how a handle calls them: compiled to WebAssembly where it can.
 *
 * In JavaScript, V8 calls a function for each atomic operation, which takes several times as long as the operation. In
 * WebAssembly it is one instruction, and V8 inlines the call of a compiled function into JavaScript.
 */

import { nowNs } from '../atomics/clock.ts';
import type { AnySubject, i32, SubjectSpec, Words } from '../contract.ts';
import { ALGORITHMS } from './compiled.ts';
import { codedError, typeError } from './memory/errors.ts';
import { type SharedMemory, unwrapMemory } from './memory/shared-memory.ts';

export interface Algorithm<S extends SubjectSpec> {
  readonly spec: S;
  /** From src/library/compiled.ts. Absent: it runs in JavaScript. */
  readonly kernel?: string;
}

/**
 * Functions of an algorithm as a kernel has them: they take addresses instead of words, and return 0 or 1 instead of a
 * boolean. V8 inlines the call of a kernel where no other function is in between.
 */
export type Calls<Name extends string> = Readonly<Record<Name, (...args: number[]) => number>>;

/**
 * One of the package's algorithms, by its name or imported, or the caller's own.
 *
 * @param kind - what it must be an algorithm for.
 */
export function algorithmOf<S extends AnySubject>(kind: S['kind'], asked: string | S): Algorithm<S> {
  const known = ALGORITHMS.find(({ spec }) => spec === asked || spec.name === asked);
  if (!known && typeof asked === 'string')
    throw codedError(
      'ERR_CROSSCORE_INVALID_ARGUMENT',
      `Expected the name of an algorithm, found '${asked}': see the catalogue, or import it and pass it.`,
    );
  const algorithm = (known ?? { spec: asked }) as Algorithm<S>;
  const found = algorithm.spec?.kind;
  if (found === kind) return algorithm;
  if (!found) throw typeError(`That is not an algorithm for a ${kind}. Pass the default export of its module.`);
  throw typeError(
    found === 'record-ring'
      ? `'${algorithm.spec.name}' carries records of any length, so it cannot serve as a ${kind}. Use channel() for such records, or choose a ${kind} from the catalogue.`
      : `Expected the algorithm of a ${kind}, found one of a ${found}: see the catalogue.`,
  );
}

/** By memory and kernel. */
const instances = new WeakMap<SharedMemory, Map<string, object>>();

/** The functions of a kernel. Undefined: the algorithm runs in JavaScript. */
export function compiled<Name extends string>(
  { kernel }: Partial<Algorithm<SubjectSpec>>,
  shared: SharedMemory | undefined,
): Calls<Name> | undefined {
  if (!shared || !kernel) return undefined;
  const known = instances.get(shared) ?? new Map<string, object>();
  instances.set(shared, known);
  const calls = known.get(kernel) ?? instantiate(kernel, shared);
  if (calls) known.set(kernel, calls);
  return calls as Calls<Name> | undefined;
}

/** Functions of an algorithm that take words and up to two numbers: compiled if they can be. */
export function callsOf<Name extends string>(
  algorithm: Algorithm<SubjectSpec>,
  { words, memory }: { readonly words: Words; readonly memory: SharedMemory | undefined },
  ...names: readonly Name[]
): Calls<Name> {
  const spec = algorithm.spec as unknown as Readonly<Record<Name, (words: Words, a: i32, b: i32) => i32 | boolean>>;
  const inJavaScript = (name: Name): [Name, Calls<Name>[Name]] => [name, (_, a, b) => +spec[name](words, a, b)];
  return compiled(algorithm, memory) ?? (Object.fromEntries(names.map(inJavaScript)) as Calls<Name>);
}

/** By kernel. A thread compiles each once, for all memories. */
const modules = new Map<string, WebAssembly.Module>();

function instantiate(kernel: string, shared: SharedMemory): object | undefined {
  const memory = unwrapMemory(shared);
  if (memory === undefined) return undefined;
  try {
    const module = modules.get(kernel) ?? new WebAssembly.Module(Buffer.from(kernel, 'base64'));
    modules.set(kernel, module);
    const { exports } = new WebAssembly.Instance(module, { env: { memory, nowNs } });
    // Each instance's `exports` has a hidden class of its own, which makes the calls megamorphic. The copies share one.
    return Object.fromEntries(Object.entries(exports));
  } catch {
    return undefined; // a program may forbid itself to compile anything
  }
}
