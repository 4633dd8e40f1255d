/** The result of an exploration. */
import type { Call } from '../program.ts';
import type { Site } from './thread-code.ts';

export type Verdict =
  /** Every interleaving was covered. */
  | 'exhaustive'
  /** Every interleaving with at most `bound` preemptions was covered. */
  | 'exhaustive-to-bound'
  /** Random schedules were run, as many as the plan requires. Not a proof. */
  | 'sampled'
  /** Stopped at a limit. Never a pass by itself. */
  | 'budget-spent'
  | 'failed';

export type FailureKind =
  | 'race'
  | 'not-linearizable'
  | 'wrong-at-the-end'
  | 'invariant'
  | 'deadlock'
  | 'lost-wake-up'
  /** Only a timeout or a timer could let a thread continue, and the check has disabled them. */
  | 'needs-timeout'
  /** Some state is reachable from which no schedule ends. */
  | 'livelock'
  /** One thread took more steps than the limit. */
  | 'too-many-steps'
  | 'out-of-range'
  /** The descriptor claims lock-freedom, but threads can run forever without finishing an operation. */
  | 'not-lock-free';

/** One step of a failing execution. */
export interface TraceStep {
  readonly thread: number;
  /** A step of the thread, or an event imposed by the scheduler. */
  readonly event: 'step' | 'times-out' | 'wakes-spuriously' | 'crashes';
  /** OP of the step. */
  readonly op: number;
  readonly site: Site;
  /** The name of the accessed word, such as `TAIL`, `node 1 STATE`, `SLOTS+3` or `data+0`; null: none. */
  readonly word: string | null;
  /** The word's value before and after. */
  readonly before: number;
  readonly after: number;
  /** The same in words: `HELD`, `node 1`. */
  readonly beforeText: string;
  readonly afterText: string;
  /** For a compare-and-swap: whether it has found the expected value. It may write the same one. */
  readonly hasSwapped?: boolean;
  /** What the word's values do not show: the expected value of a compare-and-swap or wait, a mask, or a notify's count. */
  readonly operandText?: string;
  /** The step's result, which for a notify is the number of woken threads; null for stores, pauses and waits that sleep. */
  readonly result: number | null;
  /** The step that wrote the value read, or sent the message; null: the initial value, or not a read. */
  readonly readsFrom: number | null;
  /** The step that woke this thread before this step, or null. */
  readonly wokenBy: number | null;
  /** The step puts the thread to sleep. */
  readonly sleeps: boolean;
  /** The operation that starts with this step. */
  readonly begins: Call | null;
  /** The operations that return with this step: the thread's own, and those of threads that it wakes. */
  readonly returned: readonly Returned[];
  /** In ordinary JavaScript: the source line, such as `lock.js:12`, and what the step does if `op` does not tell. */
  readonly place?: string;
  readonly text?: string;
}

export interface Returned {
  readonly thread: number;
  readonly call: Call;
  readonly result: number;
  /** The result in words, as in `Program.resultText`. */
  readonly text: string;
}

export interface Failure {
  readonly kind: FailureKind;
  /** One sentence: the violated property, and where. */
  readonly sentence: string;
  /** Takes the place of a sentence that quotes a user's error in shared files. */
  readonly publicSentence?: string;
  /** A scenario's `after` has thrown. */
  readonly isInAfter?: true;
  /** How to opt out, if correct code can fail in this way. */
  readonly hint?: string;
  /** The steps of the (shrunk) execution; the sentence refers to the last ones. */
  readonly steps: readonly TraceStep[];
  /** Indexes of the key steps, such as the two accesses of a race. */
  readonly culprits: readonly number[];
  /** What each thread is doing at the end: "sleeps on STATE (2)". */
  readonly ends: readonly string[];
  /** Number of preemptions: switches away from a thread that could have continued. */
  readonly preemptions: number;
  /** For `replay`: the choices and a hash of the sources. */
  readonly schedule: string;
  /** Each `place` of the steps, with the text of that line. */
  readonly sources?: readonly string[];
}

export interface CleanRuns {
  readonly whole: number;
  /** Each of these runs has passed at least so many steps. */
  readonly cutOff?: { readonly runs: number; readonly steps: number };
}

export interface Exploration {
  readonly program: string;
  readonly verdict: Verdict;
  /** The preemption bound reached, with `exhaustive-to-bound`. */
  readonly bound?: number;
  /** Number of distinct states, if states were stored. */
  readonly states: number;
  /** Steps taken. */
  readonly steps: number;
  /** Number of paths that ended. */
  readonly executions: number;
  /** The length of the longest path in steps. */
  readonly depth: number;
  readonly seconds: number;
  /** The seed of random schedules. */
  readonly seed?: number;
  /** How many executions ended with which results of all operations; only if requested. */
  readonly outcomes?: ReadonlyMap<string, number>;
  readonly failure?: Failure;
  /** In ordinary JavaScript: why it is inconclusive, such as "uses WebAssembly." */
  readonly reason?: string;
  /** There, whether any run needed a timer to continue, and whether any had a polling loop. */
  readonly hasNeededTimer?: boolean;
  readonly hasPolled?: boolean;
  /** There, what a pass does not cover, apart from its bound. */
  readonly untried?: readonly string[];
  /** There, whether timers, random numbers or calls that give up allow runs that the search has not made. */
  readonly isRestricted?: boolean;
  /** There, without a full verdict: the random runs that have passed as a whole, and those that were cut off. */
  readonly cleanRuns?: CleanRuns;
  /** There, whether the code is too large for a full verdict, and has no other reason to be inconclusive. */
  readonly isTooLarge?: boolean;
  /** There, what is suspicious but no failure. */
  readonly remarks?: readonly string[];
  /** For a plain program, whether any run has started a thread. */
  readonly hasStartedThread?: boolean;
}
