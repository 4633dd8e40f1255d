/**
 * The scenarios of `nemesis`. Each seed has its own cluster size and its own few ingredients, which finds more bugs than one
 * mix of all (Groce et al., Swarm testing, ISSTA 2012).
 */
import { createRandom } from '../stats/random.ts';
import type { FaultPlan } from './inject.ts';
import { OUTAGES } from './outage.ts';
import { Planner } from './planner.ts';
import type { Protocol } from './protocol.ts';
import { type Scenario, scenarioOf } from './trial.ts';

/** Most bugs need the fewest coincidences with three replicas. Some need an even size, or a minority of two. */
export const SIZES: readonly number[] = [3, 3, 4, 5];

/** About a fifth of what counts as a message storm. */
const MAX_FAULT_MESSAGES_PER_REPLICA = 5000;

type Style = (planner: Planner) => Required<Pick<FaultPlan, 'faults' | 'triggers'>>;

/** A plan without faults keeps those of `scenarioOf`, which uses every kind. */
const basic: Style = () => ({ faults: [], triggers: [] });

const shortReigns: Style = (planner) => ({ faults: planner.leaderCuts(), triggers: planner.shortReigns() });

const swarm: Style = (planner) => ({
  faults: [...planner.linkFaults(), ...planner.leaderFaults(), ...planner.requests(), ...planner.clockJumps()],
  triggers: planner.electionFaults(),
});

const shortReignsOnBadLinks: Style = (planner) => ({
  faults: [...planner.leaderCuts(), ...planner.linkFaults(), ...planner.requests()],
  triggers: [...planner.shortReigns(), ...planner.electionFaults()],
});

const STYLES: readonly Style[] = [basic, shortReigns, shortReignsOnBadLinks, swarm, swarm, swarm];

/** @param replicas - default: it varies by seed. Giving the seed's own size changes nothing. */
export function mixedScenarioOf(protocol: Protocol, seed: number, replicas?: number): Scenario {
  // `scenarioOf` draws from the seed itself.
  const random = createRandom(createRandom(seed).below(2 ** 32));
  const size = SIZES[random.below(SIZES.length)];
  const scenario = scenarioOf(protocol, seed, replicas ?? size);
  const kind = OUTAGES[random.below(OUTAGES.length)];
  const outage = { kind, includesLeader: random.below(3) > 0, seed: random.below(2 ** 32) };
  const hasOutage =
    protocol.availableDuring?.includes(kind) || protocol.tolerates.includes(kind === 'crash' ? kind : 'partition');
  const { faults, triggers } = STYLES[random.below(STYLES.length)](new Planner(random, scenario, protocol.tolerates));
  return {
    ...scenario,
    maxFaultMessages: MAX_FAULT_MESSAGES_PER_REPLICA * scenario.replicas,
    ...(faults.length > 0 && { faults: faults.toSorted((a, b) => a.atMs - b.atMs), triggers }),
    ...(hasOutage && { outage }),
  };
}
