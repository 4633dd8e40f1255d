/** A stage that runs the learner's nodes on the simulated network, with generated sizes and faults. */
import type { Fault } from '../../net/faults.ts';
import { ms } from '../../net/judges/evidence.ts';
import { constant, type Latency } from '../../net/latency.ts';
import { Network, type NetworkOptions } from '../../net/network.ts';
import type { Body, NodeProgram } from '../../net/program.ts';
import { type Topology, topology } from '../../net/topologies.ts';
import type { Random } from '../../stats/random.ts';
import type { Rung } from '../exercise.ts';
import { withTrackedCalls } from '../printed.ts';
import { excerpt } from '../trace-excerpt.ts';
import { caseStage, fail, type Generated, outcomeOf, type StageOptions, type Verdict } from './cases.ts';

export interface NetworkTrial extends Generated {
  readonly nodes: readonly string[];
  readonly faults: readonly Fault[];
}

export interface NetworkStage<State, Message extends Body, Disk>
  extends StageOptions,
    Pick<NetworkOptions, 'isFifo' | 'tracesClients'> {
  /** Each node's peers. A name (`total`, `line`, `grid`, `tree2`) stands for that topology with `size` nodes. */
  readonly topology: string | Topology | ((trial: Generated) => Topology);
  readonly faults?: readonly Fault[] | ((trial: Omit<NetworkTrial, 'faults'>) => readonly Fault[]);
  /** Default: 100 ms. */
  readonly latency?: Latency;
  /** A run with more messages between nodes fails. Default: 100,000. */
  readonly maxMessages?: number;
  /** Sends requests, runs the network and judges what happened. A failure gets the trace attached. */
  check(network: Network<State, Message, Disk>, trial: NetworkTrial): Verdict;
}

/** For exercises in which the learner writes only a part of a node, such as a clock or a policy. */
export interface WrappedStage<Program, State, Message extends Body, Disk> extends NetworkStage<State, Message, Disk> {
  nodeProgram(program: Program, trial: NetworkTrial): NodeProgram<State, Message, Disk>;
}

/** The first messages show how a flood begins. */
const MAX_SHOWN_OF_FLOOD = 100;

class Flood extends Error {}

/** Calls `check` with a new network for each size and seed. */
export function networkStage<State, Message extends Body, Disk>(
  stage: NetworkStage<State, Message, Disk> & { readonly nodeProgram?: undefined },
): Rung<NodeProgram<State, Message, Disk>>;
export function networkStage<Program, State, Message extends Body, Disk>(
  stage: WrappedStage<Program, State, Message, Disk>,
): Rung<Program>;
export function networkStage({
  topology: shape,
  faults: planned = [],
  latency = constant(100),
  maxMessages = 100_000,
  isFifo = false,
  tracesClients = false,
  nodeProgram = (program) => program as NodeProgram,
  check,
  ...options
}: NetworkStage<unknown, Body, unknown> & {
  readonly nodeProgram?: ((program: unknown, trial: NetworkTrial) => NodeProgram) | undefined;
}): Rung {
  if (!shape || typeof check !== 'function')
    throw new TypeError(`The stage '${options.name}' needs a topology and a function check.`);
  return caseStage({
    ...options,
    check(program, generated) {
      const { size, seed } = generated;
      const peers =
        typeof shape === 'string' ? topology(shape, size) : typeof shape === 'function' ? shape(generated) : shape;
      const nodes = Object.keys(peers);
      const faults = typeof planned === 'function' ? planned({ ...generated, nodes }) : planned;
      const trial = { ...generated, nodes, faults };
      let network: Network | undefined;
      // The network asks for a latency once per message, outside the learner's code.
      const limited: Latency = (random) => {
        if (network && network.counts.messages > maxMessages) throw new Flood();
        return latency(random);
      };
      const settings = { seed, faults, latency: limited, isTraced: true, isFifo, tracesClients };
      network = new Network(withTrackedCalls(nodeProgram(program, trial)), peers, settings);
      try {
        const outcome = outcomeOf(check(network, trial));
        if (outcome.verdict !== 'fail' || outcome.story) return outcome;
        return { ...outcome, ...fail(outcome.sentence, { nodes, trace: network.trace, faults }) };
      } catch (error) {
        if (!(error instanceof Flood)) throw error;
        const trace = excerpt(network.trace, network.trace.flights.slice(0, MAX_SHOWN_OF_FLOOD));
        const sentence = `The nodes sent more than ${maxMessages.toLocaleString('en')} messages in ${ms(network.nowMs)}.`;
        return fail(sentence, { nodes, trace, faults });
      }
    },
  });
}

/**
 * One fault of each kind, during a random part of the time from 0 to `untilMs`. Drops, duplicates and delays affect 10 to
 * 50% of all messages. The other kinds affect a minority of `nodes`, or one if there are fewer than three. Delays and
 * clock skews are at most a quarter of `untilMs`.
 */
export function randomFaults(
  random: Random,
  nodes: readonly string[],
  kinds: readonly Fault['kind'][],
  untilMs: number,
): Fault[] {
  return kinds.map((kind): Fault => {
    const startMs = random.below(untilMs / 2);
    const period = { startMs, endMs: untilMs - random.below(untilMs / 2) };
    const chance = (10 + random.below(41)) / 100;
    const byMs = 1 + random.below(untilMs / 4);
    const some = random.shuffled(nodes).slice(0, 1 + random.below(Math.max(1, (nodes.length - 1) >> 1)));
    if (kind === 'drop' || kind === 'duplicate') return { kind, chance, ...period };
    if (kind === 'delay') return { kind, chance, byMs, ...period };
    if (kind === 'skew') return { kind, nodes: some, byMs: random.below(2) === 0 ? byMs : -byMs, ...period };
    return { kind, nodes: some, ...period };
  });
}
