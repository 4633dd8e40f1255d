/** A round of litmus tests: runs every shape once, each with its own random backends, CPUs and strides. */
import { counted } from '../../../io/counted.ts';
import { createRandom } from '../../../stats/random.ts';
import { type Choices, describePlace, drawBackends, drawCpus, type Mixture } from '../configuration.ts';
import { oneOf } from '../draws.ts';
import { driverPath, type Kernels, kernelKey, type Patience } from '../play-round.ts';
import * as common from '../protocol.ts';
import { hangComplaint } from '../sentences.ts';
import type { ThreadPool } from '../thread-pool.ts';
import type { Shape } from './shapes.ts';
import * as at from './words.ts';

/** Shorter than a subject's round, since there are several shapes. */
const SHAPE_MS = [8, 40] as const;

export interface LitmusTally {
  rounds: number;
  /** By shape, backends and outcome. */
  readonly outcomes: Map<string, Map<Mixture, Map<string, number>>>;
  /** Forbidden outcomes that occurred, by shape. */
  readonly forbidden?: Map<string, string[]>;
  /** The first violation, in one sentence. */
  wrong: string | null;
}

export async function playLitmus(
  pool: ThreadPool,
  shapes: readonly Shape[],
  kernels: Kernels,
  request: Choices,
  patience: Patience,
  seed: number,
  tally: LitmusTally,
): Promise<void> {
  const random = createRandom(seed);
  tally.rounds++;
  for (const shape of shapes) {
    const mixture = oneOf(random, request.mixtures);
    const backends = drawBackends(random, mixture, shape.threads);
    const placement = request.oneCpu ? 'one CPU' : oneOf(random, ['pinned', 'pinned', 'pinned', 'not pinned'] as const);
    const cpus = drawCpus(random, request.cpus, placement, shape.threads);
    const own = {
      [common.THREADS]: shape.threads,
      [common.LINGER]: oneOf(random, [0, 0, 3, 15]),
      [at.FORM]: shape.form,
      [at.STEP]: oneOf(random, [1, 7, 31]),
      // Both words on one cache line, or on two.
      [at.GAP]: oneOf(random, [1, at.CELL_WORDS / 2]),
      [at.GROUP]: oneOf(random, [8, 32, 128]),
    };
    const words = pool.prepare(at.WORDS);
    for (let rank = 0; rank < shape.threads; rank++) {
      for (const [word, value] of Object.entries(own)) pool.mine[rank][Number(word)] = value; // plain: not shared yet
      pool.mine[rank][common.SEED] = 1 + random.below(2 ** 31 - 1); // plain: not shared yet
    }
    const tasks = backends.map((backend, self) => ({
      ...{ driver: driverPath(shape.driver), subject: shape.subject, role: shape.role, self, cpu: cpus[self] },
      kernel: backend === 'js' ? null : (kernels.get(kernelKey(shape.driver, shape.subject ?? '')) ?? null),
    }));
    const roundMs = SHAPE_MS[0] + random.below(SHAPE_MS[1] - SHAPE_MS[0]);
    const played = await pool.play(tasks, at.WORDS, { ...patience, roundMs, kill: null, survivorsMayBlock: false });
    const where = `${backends.join(', ')}, ${describePlace(placement, cpus)}, seed ${seed}`;
    if (played.failed)
      tally.wrong = `${shape.name}: thread ${played.failed.rank} failed: ${played.failed.message} (${where})`;
    else if (played.givenUp && played.hanging.length > 0)
      tally.wrong = `${shape.name} (${where}): ${hangComplaint(played.hanging, played.givenUp)}`;
    else note(tally, shape, mixture, words, where);
    if (tally.wrong !== null) return;
  }
}

function note(tally: LitmusTally, shape: Shape, mixture: Mixture, words: Int32Array, where: string): void {
  const byMixture = tally.outcomes.get(shape.name) ?? new Map<Mixture, Map<string, number>>();
  const counts = byMixture.get(mixture) ?? new Map<string, number>();
  tally.outcomes.set(shape.name, byMixture.set(mixture, counts));
  for (let place = 0; place < at.OUTCOMES; place++) {
    const count = words[at.COUNTS + place];
    if (count === 0) continue;
    const outcome = shape.outcomeName(place);
    counts.set(outcome, (counts.get(outcome) ?? 0) + count);
    if (!shape.forbidden.includes(outcome)) continue;
    tally.forbidden?.set(shape.name, [...(tally.forbidden.get(shape.name) ?? []), outcome]);
    tally.wrong = `${shape.name}: forbidden outcome ${outcome} was observed ${counted(count, 'time')} (${where}). ${shape.says}`;
  }
}

/** The number of times each outcome was observed, by shape, summed over backends and sorted by outcome. */
export function outcomeTotals({ outcomes, forbidden }: LitmusTally): {
  readonly shape: { readonly name: string; readonly forbidden: readonly string[] };
  readonly total: number;
  readonly seen: readonly { readonly outcome: string; readonly times: number }[];
}[] {
  return [...outcomes].map(([name, byMixture]) => {
    const totals = new Map<string, number>();
    for (const counts of byMixture.values())
      for (const [outcome, times] of counts) totals.set(outcome, (totals.get(outcome) ?? 0) + times);
    const seen = [...totals].map(([outcome, times]) => ({ outcome, times }));
    seen.sort((a, b) => (a.outcome < b.outcome ? -1 : 1));
    const shape = { name, forbidden: forbidden?.get(name) ?? [] };
    return { shape, total: seen.reduce((sum, { times }) => sum + times, 0), seen };
  });
}
