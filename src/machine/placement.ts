import { nearestName } from './nearest-name.ts';
import { formatInOrder, formatList, parseList } from './parse-list.ts';
import { maskCure } from './placement/mask-cure.ts';
import { compactOrder, coresOrder, type PlacementOrder, scatterOrder } from './placement/placement-order.ts';
import { findPair, PAIR_POLICIES } from './placement/placement-pairs.ts';
import { PlacementRefused } from './placement/placement-refused.ts';
import type { Cpu, Topology } from './types.ts';

export { PlacementRefused };

export interface Placement {
  readonly policy: string;
  /** The CPU of each thread; `null`: not pinned. */
  readonly cpus: readonly (number | null)[];
  /** The placement in words, for the report. */
  readonly sentence: string;
  /** More threads than CPUs: some take turns on a CPU. */
  readonly oversubscribed: boolean;
}

const ORDERS: Readonly<Record<string, { readonly order: PlacementOrder; readonly what: string }>> = {
  compact: { order: compactOrder, what: 'neighbours first, siblings of a core together' },
  cores: { order: coresOrder, what: 'one thread per core, neighbours first' },
  scatter: { order: scatterOrder, what: 'one thread per core, as far apart as possible' },
};

/**
 * The names of the policies, for messages. `kind:P` stands for any kind of core, by name or by index (0 is the
 * weakest), and `node:1` for any NUMA node. A list of CPUs such as `0,1` or `0-3` is also a policy.
 */
export const POLICIES: readonly string[] = [
  'none',
  ...Object.keys(ORDERS),
  ...Object.keys(PAIR_POLICIES),
  'kind:P',
  'node:1',
];

const KIND = 'kind:';
const NODE = 'node:';

/** Is the policy a list of CPUs such as `0,1` or `0-3`? */
export function isCpuList(policy: string): boolean {
  return /^[\d\s,-]+$/.test(policy);
}

/** Does the policy name a part of the machine: a kind of core, or a NUMA node? */
export function isPart(policy: string): boolean {
  return policy.startsWith(KIND) || policy.startsWith(NODE);
}

/** Does the policy place exactly two threads? */
export function isPairPolicy(policy: string): boolean {
  return policy in PAIR_POLICIES;
}

/** @throws PlacementRefused unless it is a policy on some machine. */
export function requirePolicy(policy: string): void {
  if (POLICIES.includes(policy) || isPart(policy) || isCpuList(policy)) return;
  const near = nearestName(policy, POLICIES);
  const hint = near ? `did you mean ${near}?` : `choose one of ${POLICIES.join(', ')}, or a list of CPUs such as 0,1.`;
  throw new PlacementRefused(`Expected a placement policy, found "${policy}"`, hint);
}

/**
 * Chooses a CPU for each thread, from the allowed ones. Pure and deterministic. If there are more threads than CPUs, it
 * wraps around and marks the placement as oversubscribed; the pair policies place exactly two threads.
 * @throws PlacementRefused if the machine cannot provide the placement or the policy is malformed; it never silently
 * uses another placement.
 */
export function place(topology: Topology, policy: string, threads: number): Placement {
  if (!Number.isInteger(threads) || threads < 1) {
    throw new PlacementRefused(`Expected at least 1 thread, found ${threads}.`);
  }
  const usable = topology.cpus.filter((cpu) => cpu.allowed);
  if (policy === 'none') {
    const oversubscribed = threads > usable.length;
    const sentence = `The threads are not pinned; the OS places them${oversubscribed ? `; ${sharing(threads, usable.length)}` : ''}.`;
    return { policy, cpus: Array.from({ length: threads }, () => null), sentence, oversubscribed };
  }
  if (isCpuList(policy)) return fill(topology, policy, explicitCpus(topology, policy), threads, 'in the given order');
  requirePolicy(policy);
  if (topology.trust === 'unknown') {
    throw new PlacementRefused(
      `Expected to know which CPUs share a core or a cache, for ${policy}, but this system does not report it`,
      'use none.',
    );
  }
  if (usable.length === 0) throw new PlacementRefused(`No CPU for ${policy} is online and allowed`, 'allow one.');
  if (policy in ORDERS) {
    const { order, what } = ORDERS[policy];
    return fill(topology, policy, order(usable), threads, what);
  }
  if (policy.startsWith(KIND)) {
    const { name, cpus } = ofKind(topology, policy, usable);
    const kind = name.startsWith('kind ') ? name : `kind ${name}`;
    const what = `one thread per core of ${kind}, neighbours first`;
    return fill(topology, policy, coresOrder(cpus), threads, what);
  }
  if (policy.startsWith(NODE))
    return fill(
      topology,
      policy,
      coresOrder(ofNode(topology, policy, usable)),
      threads,
      'one thread per core, neighbours first',
    );
  if (threads !== 2)
    throw new PlacementRefused(
      `Expected exactly 2 threads for ${policy}, found ${threads}`,
      'ask for 2, or use another policy.',
    );
  const { cpus: pair, relation } = findPair(usable, policy);
  const sentence = `CPUs ${pair[0].id} and ${pair[1].id}, ${relation}.`;
  return { policy, cpus: pair.map((cpu) => cpu.id), sentence, oversubscribed: false };
}

function fill(topology: Topology, policy: string, order: readonly Cpu[], threads: number, what: string): Placement {
  const used = order.slice(0, threads);
  const oversubscribed = threads > order.length;
  const notes = [
    `${policy}: ${what}, on ${used.length === 1 ? 'CPU' : 'CPUs'} ${formatInOrder(used.map((cpu) => cpu.id))}`,
  ];
  const sibling = used.findIndex((cpu, i) => used.slice(0, i).some((earlier) => earlier.core === cpu.core));
  if (sibling > 0) notes.push(`threads ${sibling} and above share cores with others`);
  const weaker = used.findIndex((cpu) => cpu.kind !== used[0].kind);
  if (weaker > 0)
    notes.push(`threads ${weaker} and above run on another kind of core (${kindName(topology, used[weaker])})`);
  if (oversubscribed) notes.push(sharing(threads, order.length));
  const cpus = Array.from({ length: threads }, (_, rank) => order[rank % order.length].id);
  return { policy, cpus, sentence: `${notes.join('; ')}.`, oversubscribed };
}

/** The usable CPUs of the policy's kind. */
function ofKind(topology: Topology, policy: string, usable: readonly Cpu[]): { name: string; cpus: readonly Cpu[] } {
  const { kinds } = topology;
  if (kinds.length < 2)
    throw new PlacementRefused(`Expected several kinds of cores for ${policy}, found only one`, 'use cores.');
  const asked = policy.slice(KIND.length);
  const byName = kinds.findIndex((kind) => kind.name === asked);
  const index = byName >= 0 ? byName : kinds.findIndex((_, i) => String(i) === asked);
  if (index < 0) {
    const choices = kinds.map((kind, i) => `${KIND}${kind.name === `kind ${i}` ? i : kind.name}`).join(', ');
    throw new PlacementRefused(`Expected a kind of core that this machine has, found "${policy}"`, `use ${choices}.`);
  }
  const { name } = kinds[index];
  const cpus = usable.filter((cpu) => cpu.kind === index);
  if (cpus.length === 0)
    throw new PlacementRefused(
      `There is no allowed CPU for ${policy} among CPUs ${formatList(usable.map((cpu) => cpu.id))}`,
      maskCure(topology, kinds[index].cpus, `allow one of ${formatList(kinds[index].cpus)}`),
    );
  return { name, cpus };
}

/** The usable CPUs of the policy's NUMA node. */
function ofNode(topology: Topology, policy: string, usable: readonly Cpu[]): readonly Cpu[] {
  const { numa } = topology;
  const node = numa.find(({ id }) => policy === `${NODE}${id}`);
  const cpus = usable.filter((cpu) => node !== undefined && cpu.numa === node.id);
  if (cpus.length > 0) return cpus;
  const choices = numa.filter(({ id }) => usable.some((cpu) => cpu.numa === id)).map(({ id }) => `${NODE}${id}`);
  const fault = !node
    ? 'does not exist'
    : node.cpus.length === 0
      ? 'has no CPUs'
      : 'has no CPU that this process may use';
  throw new PlacementRefused(
    `Expected a NUMA node with usable CPUs, found "${policy}", which ${fault}`,
    maskCure(topology, node?.cpus ?? [], `use ${choices.join(' or ') || 'cores'}`),
  );
}

/** The CPUs of a list, in the given order. */
function explicitCpus(topology: Topology, list: string): Cpu[] {
  const chosen: Cpu[] = [];
  for (const piece of list.split(',')) {
    if (piece.trim() === '')
      throw new PlacementRefused(`Expected a CPU number on both sides of each comma, found "${list}".`);
    for (const id of numbersOf(piece)) {
      const cpu = topology.cpus.find((one) => one.id === id);
      const usable = formatList(topology.cpus.filter((one) => one.allowed).map((one) => one.id));
      const fault = !cpu
        ? 'does not exist'
        : !cpu.online
          ? 'is offline'
          : !cpu.allowed
            ? 'is not allowed for this process'
            : undefined;
      if (!cpu || fault)
        throw new PlacementRefused(
          `Expected CPUs from ${usable || 'none'}, found ${id}, which ${fault}`,
          maskCure(topology, cpu?.online ? [id] : [], 'choose others'),
        );
      if (chosen.includes(cpu))
        throw new PlacementRefused(`Expected each CPU once in "${list}", found CPU ${id} twice`, 'drop one.');
      chosen.push(cpu);
    }
  }
  return chosen;
}

function numbersOf(piece: string): number[] {
  try {
    return parseList(piece);
  } catch (error) {
    throw new PlacementRefused((error as Error).message);
  }
}

function sharing(threads: number, cpus: number): string {
  return `${threads} threads share ${cpus} ${cpus === 1 ? 'CPU' : 'CPUs'} (oversubscribed)`;
}

function kindName(topology: Topology, cpu: Cpu): string {
  return cpu.kind === undefined ? 'of unknown kind' : topology.kinds[cpu.kind].name;
}
