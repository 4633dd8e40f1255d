/**
 * Simulated machines beside published ratios across sockets. The workloads only resemble those of the sources, which
 * docs/reference/simulated.md names. No cost of the model is fitted to them.
 */
import type { Kind, Params } from '../../contract.ts';
import type { FoundSubject, Registry } from '../../kernel/registry.ts';
import { measured } from '../../lab/measure/measured.ts';
import { SimulatedCell } from '../cell.ts';
import { type SimulatedMachine, simulatedMachine } from '../machine.ts';
import { geometricMean } from './agreement.ts';

interface Case {
  readonly kind: Kind;
  readonly subject: string;
  readonly scenario: string;
  readonly params: Params;
  /** The threads are spread evenly over this many sockets. */
  readonly sockets: number;
}

export interface PublishedRatio {
  readonly what: string;
  readonly machine: string;
  /** The time of `of` over that of `than`. */
  readonly published: number;
  readonly of: Case;
  readonly than: Case;
}

/** Each seed gives another order of arrival. */
const SEEDS = [1, 2, 3];
/** A pair of threads is cheap to simulate, and may have a long lead-in. */
const TRIAL_MS = { pair: 1, many: 0.3 };
/** The sources give no think time for locktorture, so this short one is an assumption. */
const TORTURE_THINK_NS = 200;

const RING = { kind: 'ring', subject: 'spsc-padded', params: { capacitySlots: 256, pauses: 1 } } as const;
const INCREMENTS = { kind: 'counter', subject: 'fetch-add', scenario: 'add', sockets: 4 } as const;

export const PUBLISHED_RATIOS: readonly PublishedRatio[] = [
  farOverNear('stream, uncached indices', 'xeon-2s', 1.47, { ...RING, scenario: 'throughput' }),
  farOverNear('round trip', 'xeon-2s', 3.2, { ...RING, scenario: 'ping-pong' }),
  farOverNear('handoff', 'xeon-4s', 3.1, {
    kind: 'signal',
    subject: 'cas-one-line',
    scenario: 'ping-pong',
    params: {},
  }),
  {
    what: 'increment, 64 threads over 8',
    machine: 'xeon-4s',
    published: 0.98,
    of: { ...INCREMENTS, params: { threads: 64 } },
    than: { ...INCREMENTS, params: { threads: 8 } },
  },
  lockGain('tree', 2, 1.39, { threads: 70, dataLines: 1, outsideNs: 0 }),
  lockGain('tree, more writes', 2, 1.5, { threads: 70, dataLines: 4, outsideNs: 0 }),
  lockGain('tree', 4, 1.97, { threads: 142, dataLines: 1, outsideNs: 0 }),
  lockGain('locktorture', 2, 1.14, { threads: 70, dataLines: 1, outsideNs: TORTURE_THINK_NS }),
  lockGain('locktorture, more writes', 2, 1.32, { threads: 70, dataLines: 4, outsideNs: TORTURE_THINK_NS }),
  lockGain('locktorture', 4, 1.39, { threads: 8, dataLines: 1, outsideNs: TORTURE_THINK_NS }),
  lockGain('locktorture', 4, 1.55, { threads: 36, dataLines: 1, outsideNs: TORTURE_THINK_NS }),
  lockGain('locktorture', 4, 1.8, { threads: 142, dataLines: 1, outsideNs: TORTURE_THINK_NS }),
];

function farOverNear(what: string, machine: string, published: number, pair: Omit<Case, 'sockets'>): PublishedRatio {
  return {
    what: `${what}, far over near`,
    machine,
    published,
    of: { ...pair, sockets: 2 },
    than: { ...pair, sockets: 1 },
  };
}

function lockGain(workload: string, sockets: 2 | 4, published: number, params: Params): PublishedRatio {
  const contenders = { kind: 'lock', scenario: 'protected-data', params, sockets } as const;
  return {
    what: `lock gain, ${workload}, ${params.threads} threads`,
    machine: `xeon-${sockets}s`,
    published,
    of: { ...contenders, subject: 'mcs' },
    than: { ...contenders, subject: 'hmcs' },
  };
}

export async function simulateRatio(registry: Registry, { machine: name, of, than }: PublishedRatio): Promise<number> {
  const machine = simulatedMachine(name);
  return (await simulateNs(registry, machine, of)) / (await simulateNs(registry, machine, than));
}

async function simulateNs(registry: Registry, machine: SimulatedMachine, wanted: Case): Promise<number> {
  const subject = registry.ofKind(wanted.kind).find(({ spec }) => spec.name === wanted.subject) as FoundSubject;
  const scenario = registry.scenario(wanted.kind, wanted.scenario);
  const declared = Object.entries({ ...scenario.spec.params, ...subject.spec.tunables });
  const params = Object.fromEntries(declared.map(([name, param]) => [name, wanted.params[name] ?? param.default]));

  const coresFirst = machine.topology.cpus.toSorted((a, b) => a.smtRank - b.smtRank);
  const bySocket = [...Map.groupBy(coresFirst, (cpu) => cpu.package).values()];
  const { sockets } = wanted;
  const used = scenario.spec.roles(params).map((_, rank) => bySocket[rank % sockets][Math.floor(rank / sockets)]);
  const cpus = used.map(({ id }) => id);
  const nodes = used.map(({ numa }) => numa ?? null);

  const timesNs: number[] = [];
  for (const seed of SEEDS) {
    const cell = new SimulatedCell({ subject, scenario, params, cpus, nodes, kernel: null }, machine, seed);
    const { durationNs, ops } = measured(await cell.trial(cpus.length === 2 ? TRIAL_MS.pair : TRIAL_MS.many), 0, 0);
    timesNs.push(durationNs / ops);
  }
  return geometricMean(timesNs);
}
