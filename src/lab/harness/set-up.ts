/** What a cell's words hold before the first trial. */
import type { AnySubject, Params, ScenarioSpec, Words } from '../../contract.ts';

interface Threads {
  readonly params: Params;
  /** Each rank's `self`, and its NUMA node, if known. */
  readonly selves: readonly number[];
  readonly nodes: readonly (number | null)[];
}

/** Initializes one instance of the subject in zeroed words. */
export function setUpInstance(scenario: ScenarioSpec, subject: AnySubject, words: Words, threads: Threads): void {
  scenario.init(subject, words, threads.params);
  for (const [name, tunable] of Object.entries(subject.tunables ?? {}))
    words[tunable.word] = threads.params[name] ?? tunable.default; // plain: not shared yet
  tellNodes(subject, words, threads);
}

/** The scenario's parameters, where the thread's role reads them. */
export function setUpOwn(scenario: ScenarioSpec, own: Words, params: Params): void {
  for (const [name, { word }] of Object.entries(scenario.params)) if (word !== undefined) own[word] = params[name]; // plain: this thread's own
}

/** A NUMA-aware lock keeps `init`'s presumed nodes only for threads whose node is unknown. */
function tellNodes(subject: AnySubject, words: Words, { nodes, selves }: Threads): void {
  if (subject.kind !== 'lock' || !subject.setNode) return;
  const known = [...new Set(nodes.filter((node) => node !== null))].sort((a, b) => a - b);
  for (const [rank, node] of nodes.entries())
    if (node !== null) subject.setNode(words, selves[rank], known.indexOf(node) & 7);
}
