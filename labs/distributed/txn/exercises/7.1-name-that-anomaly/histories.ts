/** Transactions that run at once on a store that isolates nothing. */
import {
  type Dependency,
  frozenCopy,
  type Note,
  type Operation,
  type Random,
  type Transaction,
} from 'crosscore/exercise';

/** What a transaction does: `read x`, `append x` or `abort`. */
export type Script = readonly string[];

export interface Step {
  /** The place of its transaction in the history. */
  readonly by: number;
  readonly operation: Operation;
  /** When it happened. */
  readonly atMs: number;
}

export interface History {
  readonly transactions: readonly Transaction[];
  readonly steps: readonly Step[];
  /** By item. */
  readonly versions: Readonly<Record<string, readonly number[]>>;
  readonly notes: readonly Note[];
}

/** Version numbers: small, negative, fractional, equal in their low 32 bits, and as large as possible. */
const NUMBERINGS: readonly ((nth: number) => number)[] = [
  (nth) => nth,
  (nth) => 3 - nth,
  (nth) => nth / 4,
  (nth) => nth * 2 ** 32,
  (nth) => Number.MAX_SAFE_INTEGER - nth,
];

/**
 * @param turns - the transaction that takes each step, by its place in `scripts`.
 * @param random - numbers the versions, so that their numbers say nothing about their order.
 * @param numbering - turns 0, 1, 2 … into version numbers.
 */
export function ran(
  scripts: readonly Script[],
  turns: readonly number[],
  random: Random,
  numbering = NUMBERINGS[0],
): History {
  const numbers = random.shuffled([...Array(2 * turns.length).keys()]).map(numbering);
  const left = scripts.map((script) => [...script]);
  const steps: Step[] = [];
  const versions: Record<string, number[]> = {};
  const notes = turns.map((by, nth): Note => {
    const atMs = nth + 1;
    const noted = (text: string): Note => ({ node: `T${by + 1}`, atMs, step: atMs, text });
    const [what, key] = (left[by].shift() ?? '').split(' ');
    if (what === 'abort') {
      for (const { by: writer, operation } of steps)
        if (writer === by && operation.kind === 'append')
          versions[operation.key] = versions[operation.key].filter((value) => value !== operation.value);
      return noted('is aborted');
    }
    const values = versions[key] ?? [];
    if (what === 'read') {
      steps.push({ by, atMs, operation: { kind: 'read', key, values } });
      return noted(`reads ${key} = [${values.join(', ')}]`);
    }
    steps.push({ by, atMs, operation: { kind: 'append', key, value: numbers[nth] } });
    versions[key] = [...values, numbers[nth]];
    return noted(`appends ${numbers[nth]} to ${key}`);
  });
  const transactions = scripts.map((script, at) => ({
    name: `T${at + 1}`,
    operations: steps.filter(({ by }) => by === at).map(({ operation }) => operation),
    isAborted: script.includes('abort'),
  }));
  return frozenCopy({ transactions, steps, versions, notes });
}

/** Adds a transaction that reads the final state. */
function withFinalReads(
  scripts: readonly Script[],
  turns: readonly number[],
  random: Random,
  numbering = NUMBERINGS[0],
): History {
  const keys = new Set(scripts.flat().flatMap((step) => step.split(' ')[1] ?? []));
  const last = [...keys].sort().map((key) => `read ${key}`);
  return ran([...scripts, last], [...turns, ...last.map(() => scripts.length)], random, numbering);
}

/** `count` transactions of random operations, interleaved at random. Two transactions are kept easy to read. */
export function randomHistory(count: number, mayAbort: boolean, random: Random): History {
  const operation = (): string => `${random.below(5) < 3 ? 'append' : 'read'} ${random.below(4) < 3 ? 'x' : 'y'}`;
  const [maxOperations, numbering] = count > 2 ? [5, NUMBERINGS[random.below(NUMBERINGS.length)]] : [3, NUMBERINGS[0]];
  const scripts = Array.from({ length: count }, () => [
    ...Array.from({ length: 1 + random.below(maxOperations) }, operation),
    ...(mayAbort && random.below(3) === 0 ? ['abort'] : []),
  ]);
  return withFinalReads(
    scripts,
    random.shuffled(scripts.flatMap((script, by) => script.map(() => by))),
    random,
    numbering,
  );
}

const OPERATIONS: Readonly<Record<string, string>> = { w: 'append', r: 'read' };

export type Cycle = readonly Dependency['kind'][];

/** Every sequence of `count` dependencies. */
export function cyclesOf(count: number): Cycle[] {
  if (count === 0) return [[]];
  return cyclesOf(count - 1).flatMap((start) => (['ww', 'wr', 'rw'] as const).map((kind) => [...start, kind]));
}

/** A history with this cycle. Each dependency is on an item of its own, except in the lost update of two transactions. */
export function cyclicHistory(kinds: Cycle, random: Random): History {
  const count = kinds.length;
  const isLostUpdate = count === 2 && kinds.includes('rw') && kinds.includes('ww');
  const stepOf = (edge: number, end: number): string => `${OPERATIONS[kinds[edge][end]]} ${'xyzuv'[edge]}`;
  const scripts = kinds.map((_, by) =>
    isLostUpdate ? ['read x', 'append x'] : [stepOf(by, 0), stepOf((by + count - 1) % count, 1)],
  );
  // Every edge begins before any ends.
  const round = (): number[] => random.shuffled([...kinds.keys()]);
  return withFinalReads(scripts, [...round(), ...round()], random);
}
