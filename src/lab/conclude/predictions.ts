import type { Figure } from '../../results/format/schema.ts';
import { MIN_CPUS_FOR_CURVE } from '../plan/thread-counts.ts';
import { named } from '../subject-predicates.ts';
import type { Bound } from './bounds.ts';
import type { Comparison, Simulable } from './claims.ts';
import type { Findings, Rows } from './findings.ts';
import { COST } from './quantities.ts';

/** A comparison names its sections; of several figures the first counts. */
export type Measured = Comparison | ((found: Findings) => readonly Figure[]);

interface Asked extends Simulable {
  /** Tells the answers to one question apart: `futex`. */
  readonly part?: string;
  /** What the machine lacks to show it: `CPUs at two distances`. */
  lacks?(found: Findings): string | undefined;
}

/** Right if at most `within` times too high or too low. */
export interface NumberAsked extends Asked {
  /** `4x`, `4x slower`, `2 µs`, `30` of 100, `64 bytes`, `0.9`. */
  readonly asks: 'factor' | 'change' | 'time' | 'of 100' | 'bytes' | 'number';
  readonly of: Measured;
  /** What the figure is multiplied by to be the answer. Absent: 1. */
  readonly times?: number;
  /** Absent: 2. */
  readonly within?: number;
}

/** Right unless the run shows two of them in reverse order. */
export interface RankingAsked extends Asked {
  readonly asks: 'ranking' | 'fastest' | 'slowest';
  /** By the names that learners type. */
  readonly among: Readonly<Record<string, Rows>>;
}

/** Right if the bound of the chosen word holds. */
export interface ChoiceAsked extends Asked {
  readonly asks: 'choice';
  readonly of: Measured;
  readonly among: Readonly<Record<string, Bound>>;
}

/** Kept, but no run can mark it. */
export interface TextAsked extends Asked {
  readonly asks: 'text';
}

export type Prediction = NumberAsked | RankingAsked | ChoiceAsked | TextAsked;

/** By the numbers of the handout. */
export type Predictions = Readonly<Record<number, readonly Prediction[]>>;

/** A question that a released handout asked under this number. Saved answers to it are still marked. */
export interface RetiredQuestion {
  readonly number: number;
  /** As a workspace stores it. */
  readonly text: string;
  readonly predictions: readonly Prediction[];
}

/** One row for each subject. */
export function eachOf(names: readonly string[], rows: Omit<Rows, 'subjects'>): Record<string, Rows> {
  return Object.fromEntries(names.map((name) => [name, { ...rows, subjects: named(name) }]));
}

/** Of rows in the order of their cost, how many times as long the next one takes: 0 for the second over the first. */
export function nextOver(rows: Rows, at: number): Measured {
  return (found) => {
    const [near, far] = found.select({ ...rows, take: 'each' }, '', rows.backend ?? 'wasm').slice(at);
    return far ? found.figure(far, near, {}, COST) : [];
  };
}

/** The `lacks` of a question about a lab's curve. */
export function lacksCurve({ cpus }: Findings): string | undefined {
  return cpus >= MIN_CPUS_FOR_CURVE ? undefined : `${MIN_CPUS_FOR_CURVE} CPUs`;
}
