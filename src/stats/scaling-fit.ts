import type { BootstrapOptions } from './bootstrap.ts';
import { type Interval, percentileInterval } from './interval.ts';
import { createMedianResampler, pickGroups } from './median-resampler.ts';
import { createRandom } from './random.ts';

/** The measurements with one number of threads. */
export interface ScalingPoint {
  readonly threads: number;
  /** Positive throughputs, grouped by block; block i of every point is from the same part of the run. */
  readonly samples: readonly (readonly number[])[];
}

/** X(N) = lambda N / (1 + sigma (N-1) + kappa N (N-1)). Amdahl's law is the case of kappa = 0. */
export interface ScalingLaw {
  /** The throughput of one thread. */
  readonly lambda: number;
  /** Contention: the part of the work that only one thread can do at a time. */
  readonly sigma: number;
  /** Coherency: what each pair of threads costs, as a part of the work. */
  readonly kappa: number;
}

export interface ScalingFit {
  /** The fewest and the most threads measured. */
  readonly range: readonly [from: number, to: number];
  readonly law: ScalingLaw;
  /** The largest difference between the law and a median, relative to that median. */
  readonly maxResidual: number;
  readonly sigma: Interval;
  readonly kappa: Interval;
  /** The number of threads with the highest throughput; `null` where kappa may be 0, as throughput then has no peak. */
  readonly peak: Interval | null;
  /** The best fit with kappa = 0. */
  readonly amdahl: ScalingLaw;
  /** Its sigma. */
  readonly serial: Interval;
}

/** Any three throughputs fit a law of three parameters. */
export const FEWEST_COUNTS = 5;

export function throughputAt({ lambda, sigma, kappa }: ScalingLaw, threads: number): number {
  return (lambda * threads) / (1 + sigma * (threads - 1) + kappa * threads * (threads - 1));
}

/**
 * Fits the Universal Scalability Law of N. J. Gunther and Amdahl's law to the medians, with no parameter below 0.
 *
 * N/X is linear in 1/lambda, sigma/lambda and kappa/lambda, so the fit needs no iteration. Errors count in proportion to
 * the throughput. Intervals are percentiles over two-level resamples, with blocks drawn for all points together;
 * where kappa is 0, those of sigma contain the truth in about 92 % instead of 95 %.
 *
 * @param points - at least five different numbers of threads, all placed alike: the law knows no core with two threads.
 */
export function fitScaling(points: readonly ScalingPoint[], options: BootstrapOptions): ScalingFit {
  requireUsable(points);
  const { seed, resamples = 10_000, level = 0.95 } = options;
  const random = createRandom(seed);
  const threads = points.map((point) => point.threads);
  const resamplers = points.map(({ samples }) => createMedianResampler(samples));
  const observed = resamplers.map(({ estimate }) => estimate);
  const most = Math.max(...threads);
  const products = productsOf(threads, observed, most);
  const law = fitLaw(products, most, UNIVERSAL);
  const amdahl = fitLaw(products, most, AMDAHL);

  const picks = new Float64Array(Math.max(...points.map(({ samples }) => samples.length)));
  const drawn = new Array<number>(points.length);
  const [sigmas, kappas, peaks, serials] = Array.from({ length: 4 }, () => new Float64Array(resamples));
  for (let at = 0; at < resamples; at++) {
    pickGroups(picks, random);
    for (let point = 0; point < points.length; point++) drawn[point] = resamplers[point].draw(picks, random);
    const resampled = productsOf(threads, drawn, most);
    const replicate = fitLaw(resampled, most, UNIVERSAL);
    sigmas[at] = replicate.sigma;
    kappas[at] = replicate.kappa;
    peaks[at] = peakOf(replicate);
    serials[at] = fitLaw(resampled, most, AMDAHL).sigma;
  }
  const kappa = percentileInterval(law.kappa, kappas, level);
  const peak = kappa.low > 0 ? percentileInterval(peakOf(law), peaks, level) : null;
  return {
    range: [Math.min(...threads), most],
    law,
    maxResidual: Math.max(...threads.map((count, at) => Math.abs(throughputAt(law, count) / observed[at] - 1))),
    sigma: percentileInterval(law.sigma, sigmas, level),
    kappa,
    peak: peak !== null && Number.isFinite(peak.high) ? peak : null,
    amdahl,
    serial: percentileInterval(amdahl.sigma, serials, level),
  };
}

/** One thread is the least that there can be. */
function peakOf({ sigma, kappa }: ScalingLaw): number {
  return Math.max(1, Math.sqrt(Math.max(0, 1 - sigma) / kappa));
}

/** The terms of a law that may be above 0, the most first: 0 is 1/lambda, 1 is sigma/lambda, 2 is kappa/lambda. */
const AMDAHL = [[0, 1], [0]];
const UNIVERSAL = [[0, 1, 2], [0, 1], [0, 2], [0]];

/**
 * Minimizes the sum of (1 - fitted / observed)² for N/X. The least squares within bounds are those of the terms that
 * are not at their bound, so the best of all combinations without a negative term is the solution.
 */
function fitLaw(products: Float64Array, most: number, combinations: readonly (readonly number[])[]): ScalingLaw {
  let best = [0, 0, 0];
  let explained = 0;
  for (const chosen of combinations) {
    const solution = solve(products, chosen);
    let sum = 0;
    for (const term of chosen) sum += solution[term] * products[4 * term + 3];
    if (sum <= explained || solution.some((value) => !(value >= 0))) continue;
    explained = sum;
    best = solution;
    // Fewer terms explain no more.
    if (chosen === combinations[0]) break;
  }
  const [inverse, contention, coherency] = best;
  return { lambda: 1 / inverse, sigma: contention / most / inverse, kappa: coherency / most ** 2 / inverse };
}

/** Sums of products of the three terms with each other and with the observed 1: three rows of four. */
function productsOf(threads: readonly number[], throughput: readonly number[], most: number): Float64Array {
  const products = new Float64Array(12);
  const terms = [0, 0, 0, 1];
  for (let at = 0; at < threads.length; at++) {
    const n = threads[at];
    // Divided by the largest N, so that all terms are of the same size.
    terms[0] = throughput[at] / n;
    terms[1] = (terms[0] * (n - 1)) / most;
    terms[2] = (terms[1] * n) / most;
    for (let row = 0; row < 3; row++)
      for (let column = 0; column < 4; column++) products[4 * row + column] += terms[row] * terms[column];
  }
  return products;
}

/** Gaussian elimination with the chosen terms; the others are 0. A positive definite matrix needs no pivoting. */
function solve(products: Float64Array, chosen: readonly number[]): number[] {
  const rows = products.slice();
  for (const pivot of chosen) {
    for (const row of chosen) {
      if (row === pivot) continue;
      const factor = rows[4 * row + pivot] / rows[5 * pivot];
      for (let column = pivot; column < 4; column++) rows[4 * row + column] -= factor * rows[4 * pivot + column];
    }
  }
  const solution = [0, 0, 0];
  for (const term of chosen) solution[term] = rows[4 * term + 3] / rows[5 * term];
  return solution;
}

function requireUsable(points: readonly ScalingPoint[]): void {
  const different = new Set(points.map(({ threads }) => threads)).size;
  if (different < FEWEST_COUNTS)
    throw new RangeError(
      `the fit needs at least ${FEWEST_COUNTS} different numbers of threads, got ${different}; measure more of them`,
    );
  for (const { threads, samples } of points) {
    if (!(threads >= 1)) throw new RangeError(`expected 1 thread or more, got ${threads}; leave out the point`);
    const wrong = samples.flat().find((value) => !(value > 0));
    if (wrong !== undefined)
      throw new RangeError(`throughput must be positive, got ${wrong} with ${threads} threads; leave out the point`);
  }
}
