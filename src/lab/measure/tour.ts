/** Cells that visit pairs of CPUs: where they go, and what each pair cost. */

import { commandLine } from '../../io/command-line.ts';
import { type Distance, distanceOf, type Located } from '../../machine/distance.ts';
import { median } from '../../stats/median.ts';
import type { Random } from '../../stats/random.ts';
import { CellFailed } from '../harness/errors.ts';
import { pairsVisited, type Settings, tourRounds } from '../plan/settings.ts';
import { type MeasuredTrial, together } from './measured.ts';

export type CpuPair = readonly [number, number];

/** The figures of one pair: nanoseconds of one operation, one for each pass that came by, in measured order. */
export interface PairCosts {
  readonly cpus: CpuPair;
  readonly ns: number[];
}

/** Pairs of each distance in every pass: of the pairs of 256 CPUs, only 0.4 % are SMT siblings. */
const MIN_PAIRS_PER_DISTANCE = 4;

/** Where a pass goes: a few pairs of every distance, then any others; each time those with the fewest visits so far. */
export class Tour {
  readonly pairs: readonly PairCosts[];
  readonly #visits: number[];
  readonly #distances: ReadonlyMap<PairCosts, Distance | undefined>;
  readonly #random: Random;

  /** @param places - of the CPUs; pairs with a CPU that is missing count as one unknown distance. */
  constructor(pairs: readonly CpuPair[], random: Random, places: readonly Located[]) {
    this.pairs = pairs.map((cpus) => ({ cpus, ns: [] }));
    this.#visits = pairs.map(() => 0);
    const placeOf = new Map(places.map((place) => [place.cpu, place]));
    this.#distances = new Map(
      this.pairs.map((pair) => {
        const [a, b] = pair.cpus.map((cpu) => placeOf.get(cpu));
        return [pair, a && b && distanceOf(a, b)];
      }),
    );
    this.#random = random;
  }

  /** The next pass, in random order: at most `most` pairs. They count as visited, whatever comes of it. */
  next(most: number): PairCosts[] {
    const due = this.#random.shuffled(this.pairs.map((_, i) => i)).sort((a, b) => this.#visits[a] - this.#visits[b]);
    const groups = [...Map.groupBy(due, (i) => this.#distances.get(this.pairs[i])).values()];
    const reserved = Array.from({ length: MIN_PAIRS_PER_DISTANCE }, (_, rank) =>
      groups.flatMap((group) => group[rank] ?? []),
    ).flat();
    const chosen = [...new Set([...reserved, ...due])].slice(0, most);
    for (const i of chosen) this.#visits[i]++;
    return this.#random.shuffled(chosen.map((i) => this.pairs[i]));
  }

  /** The median over all pairs, from a sample in which each pair stands for an equal part of those at its distance. */
  medianOf(sample: ReadonlyMap<PairCosts, number>): number {
    const all = Map.groupBy(this.#distances.values(), (distance) => distance);
    const sampled = Map.groupBy(sample, ([pair]) => this.#distances.get(pair));
    return median(
      [...sampled].flatMap(([distance, figures]) => {
        const sorted = figures.map(([, ns]) => ns).sort((a, b) => a - b);
        const pairs = all.get(distance) ?? [];
        return pairs.map((_, i) => sorted[Math.floor(((i + 0.5) * sorted.length) / pairs.length)]);
      }),
    );
  }
}

/** A trial that visited some of the pairs only: its value is that of a sample. */
const SAMPLED = 'tour/sampled';

/**
 * A pair's figure is the median of its stops in this trial, in nanoseconds of one operation; the trial's value is the median over the
 * pairs. A pair where no operation was finished, or whose threads did not run where they were sent, is left without a figure.
 *
 * @param stopAt - moves the threads to a pair, and measures there.
 * @throws CellFailed when no pair at all has a figure.
 */
export async function tourPass(
  tour: Tour,
  settings: Settings,
  stopAt: (cpus: CpuPair) => Promise<MeasuredTrial>,
  signal: AbortSignal,
): Promise<MeasuredTrial> {
  const pairs = tour.next(pairsVisited(settings, tour.pairs.length));
  const costs = new Map<PairCosts, number[]>(pairs.map((pair) => [pair, []]));
  const trials: MeasuredTrial[] = [];
  const stops = Array.from({ length: tourRounds(settings, pairs.length) }, () => pairs).flat();
  for (const [i, pair] of stops.entries()) {
    if (signal.aborted && i > 0) break;
    const trial = await stopAt(pair.cpus);
    const there = trial.threads.every(({ times }, rank) => Number(times.cpu) === pair.cpus[rank]);
    if (trial.ops === 0 || !there) continue;
    costs.get(pair)?.push(trial.durationNs / trial.ops);
    trials.push(trial);
  }
  if (trials.length === 0)
    throw new CellFailed(`Threads do not run on the CPUs that they are pinned to. See ${commandLine('doctor')}.`);
  const figures = new Map(
    [...costs].filter(([, stops]) => stops.length > 0).map(([pair, stops]) => [pair, median(stops)]),
  );
  for (const [pair, ns] of figures) pair.ns.push(ns);
  const warnings = pairs.length < tour.pairs.length ? [SAMPLED] : [];
  return { ...together(trials), value: tour.medianOf(figures), warnings };
}
