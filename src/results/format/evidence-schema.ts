/** What a run found, as numbers: sentences are made from them whenever a result is shown. */
import { z } from 'zod';

/** A number with its interval, and the cells that it comes from. */
export const figure = z.looseObject({
  /** Cell ids: the one that was measured, then the one that it is compared with. Empty where `label` says it all. */
  cells: z.array(z.string()),
  /** What readers call it, where the cells do not tell. */
  label: z.string().optional(),
  /** `speed`, `cost`, `p99` … */
  quantity: z.string(),
  /** `x` (times), `ns`, `share` (0 to 1), another unit, or nothing. */
  unit: z.string(),
  estimate: z.number(),
  low: z.number().nullable(),
  high: z.number().nullable(),
  /** The trial ended before the measured wait did, so the true value is larger. Since 1.14. */
  isLowerBound: z.literal(true).optional(),
  /** What `low` and `high` are. Absent: a 95 % interval. */
  range: z.string().optional(),
  /** It is the best of so many comparisons, and its interval is widened for that. From 1.3 to 1.6. */
  comparisons: z.number().int().positive().optional(),
  /** In a map of winners: the cells that tie with the winner. Since 1.3. */
  ties: z.array(z.string()).optional(),
  /** What a claim requires of the whole interval. Absent: the figure is there for comparison. */
  required: z.looseObject({ above: z.number().optional(), below: z.number().optional() }).optional(),
});

/** What to use in one situation. */
export const advice = z.looseObject({
  /** Completes "Use X": `for a stack`. */
  when: z.string().optional(),
  /** `when` as the lab declares it, if this run words it differently because it left CPUs idle. Since 1.3. */
  declaredWhen: z.string().optional(),
  /** The section that it was measured in. Since 1.2. */
  section: z.string().optional(),
  /**
   * The best candidate, then the cells that are not significantly slower than the fastest. The candidate is recommended only
   * if `gain` is null or a clear gain; otherwise the baseline stays, as `recommendedId` decides.
   */
  use: z.array(z.string()).min(1),
  /** Those of `use` that are no tie: they measured clearly slower, but with too wide an interval. Since 1.2. */
  inconclusive: z.array(z.string()).optional(),
  /**
   * The first of `use` over the baseline, which a program would use otherwise; `null`: it is the baseline. Before 1.3 a
   * baseline that won was compared with the next slower.
   */
  gain: figure.nullable(),
  /** Where the baseline is recommended: the fastest of the others over it. Since 1.3. */
  closest: figure.optional(),
  /** JavaScript that imports and creates the recommended algorithm. Since 1.2. */
  code: z.string().optional(),
  /** What to mind, a sentence. */
  note: z.string().optional(),
});
