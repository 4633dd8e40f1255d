/** What each shape promises. */
import { listed, type NodeProgram, type Random } from 'crosscore/exercise';
import type solution from './solution.ts';

export type Program = typeof solution;

export type Delay = (from: string, to: string) => number;

export interface Shape {
  /** Which sets of replicas commit an entry. */
  readonly text: string;
  readonly program: NodeProgram;
  readonly reader: string;
  isQuorum(holders: readonly string[]): boolean;
  latencyMs(delay: Delay): number;
  /** Per update: between all replicas, and sent or received by one. */
  readonly maxMessages: number;
  readonly maxLoad: number;
}

export type ShapeOf = (program: Program, replicas: readonly string[], random: Random) => Shape;

export const chain: ShapeOf = (program, replicas) => ({
  text: 'all replicas',
  program: program({ replicas: [...replicas] }),
  reader: replicas[replicas.length - 1],
  isQuorum: ({ length }) => length === replicas.length,
  latencyMs: (delay) => replicas.slice(1).reduce((sum, replica, i) => sum + delay(replicas[i], replica), 0),
  maxMessages: replicas.length - 1,
  maxLoad: 2,
});

function leader(program: Program, replicas: readonly string[], text: string, isQuorum: Shape['isQuorum']): Shape {
  const [reader] = replicas;
  const messages = 2 * (replicas.length - 1);
  return {
    ...{ text, reader, isQuorum, maxMessages: messages, maxLoad: messages },
    program: program({ replicas: [...replicas], isQuorum }),
    latencyMs(delay) {
      const roundTripMs = (replica: string): number => (replica === reader ? 0 : 2 * delay(reader, replica));
      const commitsAt = (atMs: number): boolean => isQuorum(replicas.filter((one) => roundTripMs(one) <= atMs));
      return Math.min(...replicas.map(roundTripMs).filter(commitsAt));
    },
  };
}

function anyOf(program: Program, replicas: readonly string[], size = (replicas.length >> 1) + 1): Shape {
  return leader(program, replicas, `any ${size} of ${replicas.length}`, ({ length }) => length >= size);
}

export const majority: ShapeOf = (program, replicas) => anyOf(program, replicas);

/** A quorum of any size, or one whole row of a grid. */
export const flexible: ShapeOf = (program, replicas, random) => {
  if (random.below(2) === 0) return anyOf(program, replicas, 1 + random.below(replicas.length));
  const width = replicas.length % 3 === 0 ? 3 : 2;
  const rows = [...Map.groupBy(replicas, (_, i) => Math.floor(i / width)).values()];
  const isQuorum = (holders: readonly string[]) => rows.some((row) => row.every((one) => holders.includes(one)));
  return leader(program, replicas, rows.map(listed).join(', or '), isQuorum);
};
