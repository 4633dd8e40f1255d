/** Compares what the program says about a history with what is true. */

import { inspect } from 'node:util';
import {
  type Dependency,
  type Flight,
  fail,
  type Operation,
  type Random,
  type Verdict,
  worstAnomaly,
  worstCycle,
} from 'crosscore/exercise';
import { type Cycle, cyclesOf, cyclicHistory, type History, type Step } from './histories.ts';
import type solution from './solution.ts';

export type Classifier = typeof solution;
type Judge = (program: Classifier, history: History) => Verdict;

/** One step comes before another: drawn as a message, and like a message it never goes back in time. */
interface Link extends Dependency {
  readonly steps: readonly [Step, Step];
}

function failed({ transactions, notes }: History, sentence: string, links: readonly Link[] = []): Verdict {
  const nodes = transactions.map(({ name }) => name);
  const flights = links.map(({ kind, key, steps: [a, b] }): Flight => {
    return {
      ...{ kind: 'message', from: nodes[a.by], to: nodes[b.by], message: { type: `${kind} ${key}` } },
      ...{ sentMs: a.atMs, sentStep: a.atMs, arrivedMs: b.atMs, arrivedStep: b.atMs, fate: 'delivered', isCopy: false },
    };
  });
  return fail(sentence, { nodes, trace: { flights, notes: [...notes] }, faults: [] });
}

/** Asks about the last version of each read. */
export const judgeReads: Judge = (program, history) => {
  const { transactions, steps } = history;
  for (const { by, operation } of steps) {
    if (operation.kind !== 'read') continue;
    const { key, values } = operation;
    const last = values.at(-1);
    const writer = steps.find((one) => one.operation.kind === 'append' && one.operation.value === last)?.by;
    if (writer === undefined || writer === by) continue;
    const { name, operations, isAborted = false } = transactions[writer];
    const written = operations.flatMap((one) => (one.kind === 'append' && one.key === key ? one.value : []));
    const isReplaced = last !== written.at(-1);
    const found = program.isDirty(values, written, isAborted);
    if (found === (isAborted || isReplaced)) continue;
    let fate = 'was committed and appended nothing later';
    if (isReplaced) fate = `also appended ${written.at(-1)} later`;
    if (isAborted) fate = 'was aborted';
    return failed(
      history,
      `${transactions[by].name} read ${key} = [${values.join(', ')}]. The ${last} is from ${name}, which ${fate}. isDirty([${values.join(', ')}], [${written.join(', ')}], ${isAborted}) returned ${inspect(found)}.`,
    );
  }
};

/** Asks about every two operations on an item. */
export const judgeOrder: Judge = (program, history) => {
  for (const [a, b] of pairsIn(history)) {
    const versions = history.versions[a.operation.key] ?? [];
    const expected = kindOf(a.operation, b.operation, versions);
    const found = program.before(a.operation, b.operation, versions) ?? null;
    // An indirect dependency follows from the direct ones, so a program may leave it out.
    if (found === expected || (found === null && !isDirect(a.operation, b.operation, versions))) continue;
    const [first, second] = [a, b].map(({ by }) => history.transactions[by].name);
    const truth = expected
      ? `So ${first} comes before ${second} (${expected})`
      : `That does not put ${first} before ${second}`;
    return failed(
      history,
      `${first} ${said(a.operation)}, and ${second} ${said(b.operation)}. The versions are [${versions.join(', ')}]. ${truth}, but before() returned ${inspect(found)}.`,
    );
  }
};

/** How many versions the item had after the operation. */
function lengthAfter(operation: Operation, versions: readonly number[]): number {
  return operation.kind === 'read' ? operation.values.length : versions.indexOf(operation.value) + 1;
}

const kindOf: Classifier['before'] = (a, b, versions) => {
  const gap = lengthAfter(b, versions) - lengthAfter(a, versions);
  if (b.kind === 'read') return a.kind === 'append' && gap >= 0 ? 'wr' : null;
  if (gap <= 0) return null;
  return a.kind === 'read' ? 'rw' : 'ww';
};

/** No other version lies between the two operations. */
function isDirect(a: Operation, b: Operation, versions: readonly number[]): boolean {
  return lengthAfter(b, versions) - lengthAfter(a, versions) === (b.kind === 'read' ? 0 : 1);
}

function said(operation: Operation): string {
  if (operation.kind === 'append') return `appended ${operation.value} to ${operation.key}`;
  return `read ${operation.key} = [${operation.values.join(', ')}]`;
}

/** Every two steps of different transactions on the same item. First those for which the program's first hole is asked. */
function pairsIn({ steps }: History): [Step, Step][] {
  const sorted = steps.toSorted((a, b) => a.operation.kind.localeCompare(b.operation.kind));
  return sorted.flatMap((a) =>
    sorted.filter((b) => a.by !== b.by && a.operation.key === b.operation.key).map((b): [Step, Step] => [a, b]),
  );
}

/** The worst cycle among the dependencies that `before` finds. */
function cycleIn(program: Pick<Classifier, 'before'>, history: History): readonly Link[] | null {
  const links = pairsIn(history).flatMap(([a, b]): Link[] => {
    const { key } = a.operation;
    const kind = program.before(a.operation, b.operation, history.versions[key]);
    return kind ? [{ from: a.by, to: b.by, kind, key, reason: () => '', steps: [a, b] }] : [];
  });
  return worstCycle(history.transactions.length, links) as readonly Link[] | null;
}

export function nameIn(program: Classifier, history: History): string | null {
  const cycle = cycleIn(program, history);
  return cycle && program.nameOf(cycle.map(({ kind }) => kind));
}

/** By the handout's rule, which has fewer names than `worstAnomaly`. */
function expectedName(kinds: Cycle): string {
  const hasRead = kinds.includes('wr');
  if (!kinds.includes('rw')) return hasRead ? 'dirty read' : 'dirty write';
  if (kinds.indexOf('rw') < kinds.lastIndexOf('rw')) return 'write skew';
  return hasRead ? 'read skew' : 'lost update';
}

/** Asks for the name of every cycle of `count` edges, and shows a history for the first wrong answer. */
export function judgeNames(program: Classifier, count: number, random: Random): Verdict {
  for (const kinds of cyclesOf(count)) {
    const [found, expected] = [program.nameOf([...kinds]), expectedName(kinds)];
    if (found === expected) continue;
    const history = cyclicHistory(kinds, random);
    const truth = worstAnomaly(history.transactions);
    const cycle = cycleIn({ before: kindOf }, history);
    if (!truth || !cycle) throw new Error('The generated history has no cycle.');
    return failed(
      history,
      `${truth.proof} This is a ${expected}, but nameOf([${kinds.map((kind) => inspect(kind)).join(', ')}]) returned ${inspect(found)}.`,
      cycle,
    );
  }
}
