/** Runs steps on a store, and compares what it returns with the causal histories of the writes. */
import { counted, fail, type Trace, type Verdict, valueText } from 'crosscore/exercise';
import type { Value } from './solution.ts';
import { type Store, serialized, withTypesChecked } from './store.ts';
import type { Step } from './workloads.ts';

/** Sets of writes have one bit per write. */
interface Written {
  readonly client: string;
  readonly value: Value;
  readonly bit: bigint;
  readonly seen: bigint;
  /** The values that its client had read. */
  readonly read: readonly Value[];
}

/** The store's state, beside what it must stand for. */
interface Replica {
  readonly state: string;
  readonly known: bigint;
  readonly replaced: bigint;
  readonly siblings: readonly Written[];
}

/** What the replica of a step holds after it. */
export interface Observation extends Replica {
  readonly step: Step;
  readonly values: readonly Value[];
  readonly context: string;
}

const CHARACTERS_PER_REPLICA = 100;
const MAX_SHRUNK_STEPS = 150;
const MAX_SHOWN_VALUES = 6;

export function* observe(program: Store, steps: readonly Step[]): Generator<Observation> {
  const replicas = new Map<string, Replica>();
  const messages = new Map<number, Replica>();
  const reads = new Map<string, Observation>();
  for (const [nth, step] of steps.entries()) {
    const store = serialized(program, step.replica);
    let local = replicas.get(step.replica) ?? {
      state: store.init(step.replica),
      known: 0n,
      replaced: 0n,
      siblings: [],
    };
    if (step.kind === 'put') {
      const { replica, client, value } = step;
      const { context = null, known: seen = 0n, values: read = [] } = reads.get(client) ?? {};
      const write = { client, value, seen, read, bit: 1n << BigInt(nth) };
      const state = store.put(local.state, { replica, client, value, context });
      local = merged(local, { known: seen | write.bit, replaced: seen, siblings: [write] }, state);
    } else if (step.kind === 'sync') {
      const remote = messages.get(step.id);
      if (!remote) continue;
      local = merged(local, remote, store.sync(local.state, remote.state));
    } else if (step.kind === 'send') messages.set(step.id, local);
    replicas.set(step.replica, local);
    const observation = { ...local, step, ...store.get(local.state) };
    if (step.kind === 'get') reads.set(step.client, observation);
    yield observation;
  }
}

function merged(local: Replica, other: Omit<Replica, 'state'>, state: string): Replica {
  const replaced = local.replaced | other.replaced;
  const siblings = [...new Set([...local.siblings, ...other.siblings])].filter(({ bit }) => !(replaced & bit));
  return { state, known: local.known | other.known, replaced, siblings };
}

export const judgeSiblings = (program: Store, steps: readonly Step[]): Verdict =>
  withTypesChecked(() => wrongSiblings(program, steps));

export const judgeSize = (program: Store, steps: readonly Step[]): Verdict =>
  withTypesChecked(() => tooMuchMetadata(program, steps));

/** Fails at the first wrong set of siblings, with as few steps as still produce one. */
function wrongSiblings(program: Store, steps: readonly Step[]): Verdict {
  let failure = firstWrong(program, steps);
  if (!failure) return;
  for (let nth = failure.run.length <= MAX_SHRUNK_STEPS ? failure.run.length - 1 : -1; nth >= 0; nth--) {
    const fewer: Step[] = failure.run.map(({ step }) => step).toSpliced(nth, 1);
    failure = firstWrong(program, fewer) ?? failure;
  }
  const nodes = [...new Set(failure.run.map(({ step }) => labelOf(step.replica)))];
  return fail(failure.sentence, { nodes, trace: traceOf(failure.run), faults: [] });
}

function tooMuchMetadata(program: Store, steps: readonly Step[]): Verdict {
  const replicas = new Set(steps.map(({ replica }) => replica)).size;
  const limit = CHARACTERS_PER_REPLICA * (replicas + 1);
  let writes = 0;
  for (const { step, state, context, values, siblings } of observe(program, steps)) {
    // False siblings make a state too large as well, but they have a better diagnosis.
    if (values.length > siblings.length) return;
    if (step.kind === 'put') writes++;
    const tooLarge = (what: string, { length }: string, max: number): string =>
      `After ${counted(writes, 'write')} by different clients, the ${what} at ${step.replica} has ${length} characters of JSON. With ${counted(replicas, 'replica')} and ${counted(siblings.length, 'sibling')}, the limit is ${max}.`;
    if (context.length > limit) return tooLarge('context', context, limit);
    if (state.length > limit * (siblings.length + 1)) return tooLarge('state', state, limit * (siblings.length + 1));
  }
}

function firstWrong(program: Store, steps: readonly Step[]): { sentence: string; run: Observation[] } | undefined {
  const run: Observation[] = [];
  for (const observation of observe(program, steps)) {
    run.push(observation);
    const sentence = diagnosis(observation, run);
    if (sentence) return { sentence, run };
  }
}

function diagnosis({ step, values, siblings, replaced }: Observation, run: readonly Observation[]): string | undefined {
  const surplus = [...values];
  let lost: Written | undefined;
  for (const sibling of siblings) {
    const at = surplus.indexOf(sibling.value);
    if (at >= 0) surplus.splice(at, 1);
    else lost ??= sibling;
  }
  if (!lost && surplus.length === 0) return;
  const replica = JSON.stringify(step.replica);
  const expected = listText(siblings.map(({ value }) => value));
  const said = `replica ${replica} returns ${listText(values)} instead of ${expected}.`;
  if (lost)
    return `Lost write: ${said} No write known there has seen ${lost.client}'s write of ${JSON.stringify(lost.value)}.`;
  const value = textOf(surplus[0]);
  const old = run.findLast((one) => one.step.kind === 'put' && one.step.value === surplus[0] && replaced & bitOf(one));
  const newer = old && siblings.find(({ seen }) => seen & bitOf(old));
  if (newer) {
    const why = newer.read.includes(surplus[0])
      ? ''
      : ` ${newer.client} did not read ${value}, but a context also stands for the writes that were already replaced.`;
    return `False sibling: ${said} ${newer.client} wrote ${JSON.stringify(newer.value)} with a context that stands for ${value}, and so replaced it.${why}`;
  }
  if (siblings.some((sibling) => sibling.value === surplus[0]))
    return `Duplicate sibling: ${said} It lists a write of ${value} more than once.`;
  return `Unknown value: ${said} No write of ${value} has reached it.`;
}

/** Of the write that a `put` step has made. */
const bitOf = ({ siblings }: Observation): bigint => siblings[siblings.length - 1].bit;

const textOf = (value: unknown): string => (typeof value === 'string' ? JSON.stringify(value) : valueText(value));

/** In a trace, a name that is empty or has spaces or punctuation needs quotes. */
const labelOf = (replica: string): string => (/^\w+$/.test(replica) ? replica : JSON.stringify(replica));

function listText(values: readonly unknown[]): string {
  const more = values.length > MAX_SHOWN_VALUES ? [`… ${values.length - MAX_SHOWN_VALUES} more`] : [];
  return `[${[...values.slice(0, MAX_SHOWN_VALUES).map(textOf), ...more].join(', ')}]`;
}

/** One step per millisecond. */
function traceOf(run: readonly Observation[]): Trace {
  const trace: Trace = { flights: [], notes: [] };
  const sendings = new Map<number, { from: string; sentMs: number; sentStep: number }>();
  for (const [nth, { step, values }] of run.entries()) {
    const node = labelOf(step.replica);
    const note = (text: string) => trace.notes.push({ node, atMs: nth, step: nth, text });
    if (step.kind === 'get') note(`${step.client} reads ${listText(values)}`);
    else if (step.kind === 'put') note(`${step.client} writes ${textOf(step.value)}: ${listText(values)}`);
    else if (step.kind === 'send') sendings.set(step.id, { from: node, sentMs: nth, sentStep: nth });
    else {
      const arrival = { to: node, arrivedMs: nth, arrivedStep: nth, fate: 'delivered', isCopy: false } as const;
      trace.flights.push({ kind: 'message', message: { type: 'state' }, ...sendings.get(step.id)!, ...arrival });
      note(`sync: ${listText(values)}`);
    }
  }
  return trace;
}
