/**
 * Compiles a scenario's role with its subject for a simulated machine: the explorer's compiler turns it into a resumable
 * thread that stops at each access to shared words.
 *
 * All threads of a role share the code. A thread's own words are not shared, so accesses to them are no steps.
 */
import { join } from 'node:path';
import { CHANGED } from '../atomics/wait.ts';
import { emit } from '../check/explore/compile/emit.ts';
import { dropNeedlessTurns, newBlock, simplify } from '../check/explore/compile/flow.ts';
import { inline, signatureOf } from '../check/explore/compile/inline.ts';
import { callIntrinsic } from '../check/explore/compile/intrinsics.ts';
import { CompileError, Library } from '../check/explore/compile/library.ts';
import { dropDead } from '../check/explore/compile/liveness.ts';
import {
  type Bound,
  type CallIntrinsic,
  type Lowering,
  once,
  outermostScope,
} from '../check/explore/compile/lowering.ts';
import { readWord, stepAlone, writeWord } from '../check/explore/compile/memory.ts';
import { layOut } from '../check/explore/compile/slots.ts';
import { constant, operation, type Tree } from '../check/explore/compile/tree.ts';
import type { Placed, Site } from '../check/explore/thread-code.ts';
import type { ScenarioSpec } from '../contract.ts';
import { PROJECT } from '../kernel/registry.ts';

/** Steps that only simulated machines have, besides those of thread-code.ts. */
export const SIM_OP = {
  /** Works for A steps from the seed B: a nanosecond each on the fastest core. */
  WORK: 20,
  /** Sleeps for A microseconds, if A is positive, on a word that no other thread sees. */
  NAP: 21,
  /** The thread's number within its role. */
  SELF: 22,
  /** How many steps of work take A nanoseconds on this core. */
  STEPS_FOR: 23,
} as const;

/** The functions of a subject whose return completes a thread's part of an operation. */
export interface Operation {
  readonly calls: readonly string[];
  /** Only calls that return true count. */
  readonly mayFail?: true;
  /** An imported function whose return ends a phase of the operation, such as the wait for a lock. */
  readonly milestone?: {
    readonly call: string;
    /** The subject calls it, not the scenario. */
    readonly isInternal?: true;
  };
}

export interface RoleCode {
  /** The number of a thread's slots. All zero: it has not started. */
  readonly slots: number;
  readonly sites: readonly Site[];
  /** Runs private code up to the next step, and returns the number of its branches. `own`: where the thread's own words are in `state`. */
  advance(state: Int32Array, base: number, own: number): number;
}

/** Of recursion: a tree with a fan-in of 4 has five levels for 1,024 threads, the most that a lab runs. */
const MAX_DEPTH = 5;

/** Work takes virtual time, and is not computed step by step. */
const INTRINSICS = new Set(['work.ts', 'steps-for.ts'].map((file) => join(PROJECT, 'src/atomics', file)));

/**
 * @param shared - the regions of the role's parameters before `mine`, in order.
 * @param ownWords - the number of a thread's own words.
 * @param counted - a thread counts these operations and their milestones in its last two own words, which takes no simulated time.
 * @throws CompileError if a file is outside the dialect or not supported.
 */
export function compileRole(
  files: { readonly driver: string; readonly subject: string },
  role: string,
  shared: readonly Placed[],
  ownWords: number,
  { steadyState }: Pick<ScenarioSpec, 'steadyState'> = {},
  counted?: Operation,
): RoleCode {
  const library = new Library(files, undefined, {
    annotation: steadyState ? 'simulated' : null,
    intrinsics: INTRINSICS,
  });
  const { driver } = library;
  const node = driver.exported.has(role) ? driver.functions.get(role) : undefined;
  if (!node) throw new CompileError(`${driver.source.path}: the function ${role} is not exported.`);
  const entry = newBlock();
  const lowering: Lowering = {
    library,
    at: entry,
    call: 0,
    maxDepth: MAX_DEPTH,
    inline: counted ? inlineAndCount(counted, ownWords - 2, ownWords - 1) : inline,
    callIntrinsic: simulated,
  };
  const outside = outermostScope(driver);
  const self = stepAlone(lowering, outside, node, SIM_OP.SELF);
  const args = signatureOf(driver, node).params.map(({ name, isWords }, index): Bound => {
    if (!isWords) return { is: 'value', value: self, isFixed: true };
    const placed: Placed | undefined = shared[index];
    return { is: 'words', memory: placed ? { is: 'region', name, placed } : { is: 'private' } };
  });
  inline(lowering, outside, { file: driver, node, args, from: driver.source.path });
  simplify(entry);
  dropNeedlessTurns(entry);
  const live = dropDead(entry);
  const layout = layOut(entry, live, 0);
  const { body, sites } = emit(entry, layout, ownWords, true);
  return { slots: layout.slots, sites, advance: new Function('S', 'b', 'm', body) as RoleCode['advance'] };
}

function inlineAndCount(
  { calls, mayFail, milestone }: Operation,
  completedWord: number,
  milestonesWord: number,
): Lowering['inline'] {
  return (lowering, scope, called) => {
    const { node } = called;
    const value = inline(lowering, scope, called);
    const imported = scope.file.imports.get(node.id.name);
    if (imported === undefined) return value;
    // A lock may be built from other locks, whose functions have the same names.
    const isFromScenario = imported.specifier === '#subject';
    const completes = isFromScenario && calls.includes(imported.name);
    const isMilestone = imported.name === milestone?.call && (isFromScenario || milestone.isInternal);
    if (!completes && !isMilestone) return value;

    const result = once(lowering, 'result', value);
    const counter = {
      scope: { ...scope, file: called.file },
      node,
      memory: { is: 'private' },
      index: constant(completes ? completedWord : milestonesWord),
    } as const;
    const increment = mayFail ? operation('choose', result, constant(1), constant(0)) : constant(1);
    writeWord(lowering, counter, operation('+', readWord(lowering, counter), increment));
    return result;
  };
}

const simulated: CallIntrinsic = (lowering, scope, node, name, args) => {
  const numberAt = (index: number): Tree => {
    const arg = args[index];
    return arg?.is === 'value' ? arg.value : constant(0);
  };
  const [first] = args;
  if (name === 'stepsFor') return stepAlone(lowering, scope, node, SIM_OP.STEPS_FOR, numberAt(0));
  if (name === 'work') return stepAlone(lowering, scope, node, SIM_OP.WORK, numberAt(0), numberAt(1));
  if (name === 'parkFor' && first?.is === 'words' && first.memory.is === 'private') {
    const value = readWord(lowering, { scope, node, memory: first.memory, index: numberAt(1) });
    const sleeps = once(lowering, 'sleeps', operation('===', value, numberAt(2)));
    const outcome = stepAlone(lowering, scope, node, SIM_OP.NAP, operation('choose', sleeps, numberAt(3), constant(0)));
    return operation('choose', sleeps, outcome, constant(CHANGED));
  }
  return callIntrinsic(lowering, scope, node, name, args);
};
