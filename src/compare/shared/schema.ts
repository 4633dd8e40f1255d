/**
 * The document `lab-comparison` that `npm run compare -- --json` prints. Within a major version, keys are only added. It follows
 * from its inputs alone: the same files give the same document.
 */

import { z } from 'zod';
import type { Plain } from '../../results/format/schema.ts';
import { BASIC_COST_IDS } from '../../results/values/basic-costs.ts';

export const COMPARISON_SCHEMA = 'lab-comparison';
export const COMPARISON_VERSION = '3.0';

/** `low` and `high`: a 95 % interval, or `null` without one. */
const figure = z.looseObject({
  estimate: z.number(),
  low: z.number().nullable(),
  high: z.number().nullable(),
});

const side = z.looseObject({
  /** `A`, `B` … in the order of the command line. */
  name: z.string(),
  /** What readers call it: its name from `--names`, its label, `yours`, its CPU's name, or its file or folder. */
  title: z.string(),
  /** As it was typed. */
  from: z.string(),
  machine: z.looseObject({
    id: z.string().nullable(),
    label: z.string().nullable(),
    profile: z.string(),
    model: z.string().nullable(),
    /** `AMD EPYC`, or `AMD EPYC family 26` beside another processor of that name. */
    cpuName: z.string(),
    /** `AMD EPYC, 2 cores, virtualized (kvm)` */
    summary: z.string(),
    /** How many its runs could use. */
    cpus: z.number().int().positive(),
    isSimulated: z.boolean(),
    /** It is simulated with the instruction costs that all built-in machines share. */
    hasBuiltInCosts: z.boolean(),
  }),
  /** The core-to-core round trips at which its labs report, the most common first. */
  roundTripsNs: z.array(z.number().positive()),
  /** Other programs took so much CPU time in one of its runs that the results are provisional. */
  isBusy: z.boolean(),
  /** Its runs come with crosscore. */
  isReference: z.boolean().optional(),
  /** It is the user's machine beside reference machines, so the headline begins with it and speedups refer to it. */
  isOwn: z.boolean().optional(),
  inputs: z.array(
    z.looseObject({
      file: z.string(),
      sha256: z.string(),
      runId: z.string(),
      lab: z.string(),
      startedAt: z.string(),
      command: z.string(),
    }),
  ),
});

/** What one side has for a row. */
const measured = z.looseObject({
  /** Those with a score. */
  runs: z.number().int().nonnegative(),
  trials: z.number().int().nonnegative(),
  /** `null`: broken, or without a score; `failure` has the reason. */
  figure: figure.nullable(),
  /** `8 threads on 2 CPUs, pinned` */
  setup: z.string(),
  failure: z.string().optional(),
  /** Why `figure` is in no ranking or mean: `saturated`, `not modelled`, `below limit`. */
  excluded: z.string().optional(),
  /** Of an open loop that kept up: the p99 of the median trial, or its geometric mean over several runs. */
  p99Ns: z.number().optional(),
});

/** The regression test of a side against the first one. Machines are judged by a row's `lead` instead. */
const against = z.looseObject({
  side: z.string(),
  /** The quotient of the two sides' figures; above 1 is better than the first side. */
  ratio: figure,
  /** What the verdict rests on: the same ratio of the runs' medians, within `phase` if there is one. */
  tested: figure.nullable().optional(),
  verdict: z.enum(['faster', 'slower', 'same', 'inconclusive']),
  /** Of an inconclusive verdict: what widened the threshold beyond the noise floor, or a changed `scenario`. */
  obstacle: z.enum(['runs', 'control', 'phase', 'machine', 'scenario', 'disturbance']).nullable(),
  /** About how many more runs of each side would decide. */
  moreRuns: z.number().int().positive().nullable(),
  /** The same ratio for the round trips between two CPUs: above 1, the machine was faster. `null`: unknown. */
  drift: z.number().nullable().optional(),
  /** Whether it passes a regression gate: it is not slower, and a 2x slowdown is ruled out. */
  excludesSlowdown: z.boolean().optional(),
  /** Only trials in this range were compared: a round trip between two CPUs beside them, in nanoseconds. */
  phase: z.looseObject({ low: z.number(), high: z.number() }).nullable(),
  /** `null`: not recorded. */
  isSameCode: z.boolean().nullable(),
  /** The benchmark loop differs from the first side's. */
  hasOtherScenario: z.boolean().optional(),
  /** A parameter differs from the first side's, so the case is in no mean. */
  hasOtherParameters: z.boolean().optional(),
});

const means = z.looseObject({
  /** Those that every side with a result has, without those on a simulated network, excluded, or with unequal work or code. */
  cases: z.number().int().nonnegative(),
  /** That these cases are from; each has the same weight. */
  labs: z.number().int().nonnegative(),
  /** Of each side: the geometric mean of its speed over the first side's. */
  speed: z.array(z.number().nullable()),
  /** `false`: `speed` mixes cases in which the sides used different thread counts. */
  hasEqualThreads: z.boolean(),
});

/** The machines' speeds on the same work. It needs only two sides. */
const keyRow = z.looseObject({
  /** `basic`: a basic cost. `lab`: the case that stands for a lab. `all-cpus`: independent work, with each side's most threads. */
  kind: z.enum(['basic', 'lab', 'all-cpus']),
  lab: z.string().optional(),
  /** The title of the section that has `subject`. */
  section: z.string().optional(),
  /** Absent if the row is the mean of a lab's cases. */
  subject: z.string().optional(),
  cases: z.number().int().nonnegative(),
  /** Of each side. */
  threads: z.array(z.looseObject({ min: z.number(), max: z.number() }).nullable()),
  /** How many runs each side has. With fewer than three, the confidence interval rests on an assumed variation between runs. */
  runs: z.array(z.number().int().nonnegative()),
  /** Each side's speed over that of the slowest. */
  speed: z.array(figure.nullable()),
  /** Of the logarithm of each side's time, which gives the interval of any two sides' ratio. `null`: simulated, or no time. */
  uncertainty: z.array(z.looseObject({ variance: z.number(), degreesOfFreedom: z.number() }).nullable()),
  /** A smaller lead of a simulated side, or over one, is within the model's error. */
  modelMargin: z.number().optional(),
  /** Of a row with a single case: what its operations are called, each side's nanoseconds per operation, and its cell ids there. */
  time: z
    .looseObject({ ops: z.string(), ns: z.array(z.number().nullable()), cells: z.array(z.array(z.string())) })
    .optional(),
  /** The basic cost whose operation the row measures. */
  cost: z.enum(BASIC_COST_IDS).optional(),
  backend: z.enum(['js', 'wasm']).optional(),
  /** Names a lab's case where `subject` and `threads` would not tell it from a basic cost. */
  label: z.string().optional(),
  /** What differs besides the machines. The headline uses such a row only if there is no other. */
  differs: z.enum(['code', 'parameters']).optional(),
  /** The time of a side that `hasBuiltInCosts` follows from those costs. */
  restsOnModelConstant: z.boolean().optional(),
  /** A side's core-to-core round trip was unlike that in the rest of its suite, so the row has no verdict. */
  isInOtherPhase: z.boolean().optional(),
  /** What every format says of the `fastest` side, which is given by its name, against the slowest one. */
  verdict: z.enum(['faster', 'same', 'inconclusive']).optional(),
  fastest: z.string().optional(),
});

const row = z.looseObject({
  cell: z.string(),
  subject: z.string(),
  label: z.string(),
  /** What the threads of the sides are matched by: `1 thread`, `one thread per CPU`, `oversubscribed` … */
  role: z.string(),
  backend: z.enum(['js', 'wasm']),
  /** This and `params`: of the first side that has the case. */
  threads: z.number().int().positive(),
  params: z.record(z.string(), z.number()),
  /** One for each side; `null`: not measured there. */
  sides: z.array(measured.nullable()),
  against: z.array(against),
  /** Of a time that two or more machines have. */
  lead: keyRow.optional(),
});

/** The results of a section's cases. It is data: `tables/case-table.ts` makes the table that shows it. */
const sectionResults = z.looseObject({
  lab: z.string(),
  section: z.string(),
  title: z.string(),
  /**
   * What the sides' figures are. `cost`: nanoseconds per operation. `speedup`: over `reference`. `efficiency`: throughput
   * per thread over that of the fewest threads.
   */
  quantity: z.enum(['cost', 'speedup', 'efficiency']),
  /** The row that speedups refer to. */
  reference: z.string().nullable(),
  rows: z.array(row),
});

/** The cases in which the machines ran different code: that of the algorithm, the library or the benchmark loop. */
const otherCode = z.looseObject({
  cases: z.number().int().positive(),
  subjects: z.array(z.string()),
  /** Whether `means` leaves them out. It does unless no other case remains. */
  isLeftOut: z.boolean(),
});

/** One machine's winner of a workload. */
const winner = z.looseObject({
  /** The first of the workload's `sharedTies`, or else its fastest row. */
  best: z.string(),
  /** As the lab's table prints it: `23 ns`. */
  value: z.string(),
  /** The confidence interval of that value spans over 2x. */
  isNoisy: z.boolean().optional(),
  /** Its fastest row, whatever the other machines measured. */
  fastest: z.looseObject({ name: z.string(), value: z.string(), isNoisy: z.boolean().optional() }),
  threads: z.number(),
  /** How many rows competed. */
  strategies: z.number().int().positive(),
  /** The other rows that tie for fastest. */
  ties: z.array(z.string()),
  /** What is best elsewhere but not here, the worst first, and how many times as long it takes. `null`: not measured. */
  wrongChoices: z.array(z.looseObject({ name: z.string(), slowdown: z.number().nullable(), isClear: z.boolean() })),
});

const bestStrategy = z.looseObject({
  lab: z.string(),
  workload: z.string(),
  /** The kind of its strategies, such as `lock`. */
  kind: z.string(),
  backend: z.enum(['js', 'wasm']),
  /** `unmatched`: only one machine has the workload. */
  verdict: z.enum(['same', 'differs', 'inconclusive', 'unmatched']),
  /** What differs in the cases of the winners or wrong choices, besides the machines. */
  differs: keyRow.shape.differs,
  /** The rows that tie for fastest on every side with a winner, beginning with the smallest loss. */
  sharedTies: z.array(z.string()),
  /** The rows that tie on some side, and can starve a thread. */
  canStarve: z.array(z.string()),
  sides: z.array(winner.nullable()),
});

const labOverview = means.extend({
  lab: z.string(),
  title: z.string(),
  /** The id of a section that measures the latency of another operation than its main section does. */
  latencySection: z.string().optional(),
});

/** A case that counts outcomes instead of time. */
const comparedOutcome = z.looseObject({
  lab: z.string(),
  label: z.string(),
  backend: z.enum(['js', 'wasm']),
  /** What no interleaving explains. */
  outcome: z.string(),
  /** How many `times` each side saw it, of `total` outcomes. */
  sides: z.array(z.looseObject({ times: z.number(), total: z.number() }).nullable()),
});

/** `failed`: a case failed that did not fail before. `undecided`: a regression can be neither confirmed nor excluded. */
const gateFailure = z.enum(['failed', 'slower', 'undecided']);

const gateRemark = z.looseObject({
  /** What is wrong with the items. */
  reason: z.string(),
  /** Cases, labs or files. */
  items: z.array(z.string()),
  remedy: z.string(),
});

const gate = z.looseObject({
  /** That of the first finding. */
  outcome: z.enum(['passed', ...gateFailure.options]),
  /** Why it did not pass, the most serious first. */
  findings: z.array(z.looseObject({ outcome: gateFailure, ...gateRemark.shape })),
  /** Of a gate that passed: what it did not cover. */
  warnings: z.array(gateRemark).optional(),
});

export const labComparison = z.looseObject({
  schema: z.literal(COMPARISON_SCHEMA),
  /** A document of 2.x has further keys, and is valid too. */
  schemaVersion: z.string().regex(/^[23]\.\d+$/),
  isSameMachine: z.boolean(),
  /** The answer. */
  headline: z.string(),
  /** Between machines, the workloads that the headline counts. */
  bestStrategies: z.array(bestStrategy).optional(),
  sides: z.array(side),
  /** Since 2.1: the `name` of the side to which the speedups of all shown tables refer. */
  relativeTo: z.string().optional(),
  /** Over all labs. `otherCode` is absent if the code is the same; on one machine, only the scenario's counts. */
  means: means.extend({ otherCode: otherCode.optional() }),
  labs: z.array(labOverview),
  /** The opening table, on which the headline between machines rests. */
  keyRows: z.array(keyRow),
  /** Facts that differ, with the value of each side. */
  facts: z.array(z.looseObject({ name: z.string(), values: z.array(z.string().nullable()) })),
  /** Differences below it count as none. */
  noiseFloor: z.looseObject({ ratio: z.number().positive(), from: z.string() }),
  tables: z.array(sectionResults),
  outcomes: z.array(comparedOutcome),
  /** Sentences: what only one side has, or what cannot be compared. */
  notCompared: z.array(z.string()),
  /** Sentences: how the sides were measured differently. */
  notes: z.array(z.string()),
  /** Sentences: what may explain all differences, such as a busy machine. */
  warnings: z.array(z.string()),
  /** With `--fail-on`. */
  gate: gate.optional(),
});

export type ComparisonDocument = Plain<z.infer<typeof labComparison>>;
/** What comparisons of versions and of machines have in common, before they are put into words. */
export type LabComparison = Omit<ComparisonDocument, 'isSameMachine' | 'headline' | 'bestStrategies'>;
export type VersionComparison = LabComparison & { readonly isSameMachine: true };
export type MachineComparison = LabComparison & { readonly isSameMachine: false };
export type BestStrategy = Plain<z.infer<typeof bestStrategy>>;
export type Winner = Plain<z.infer<typeof winner>>;
export type WrongChoice = Winner['wrongChoices'][number];
export type ComparedSide = Plain<z.infer<typeof side>>;
export type LabOverview = Plain<z.infer<typeof labOverview>>;
export type Means = Plain<z.infer<typeof means>>;
export type KeyRow = Plain<z.infer<typeof keyRow>>;
export type OtherCode = Plain<z.infer<typeof otherCode>>;
export type ComparedOutcome = Plain<z.infer<typeof comparedOutcome>>;
export type Gate = Plain<z.infer<typeof gate>>;
export type GateRemark = Plain<z.infer<typeof gateRemark>>;
export type SectionResults = Plain<z.infer<typeof sectionResults>>;
export type Row = Plain<z.infer<typeof row>>;
export type Measured = Plain<z.infer<typeof measured>>;
export type Against = Plain<z.infer<typeof against>>;
export type FigureWithin = Plain<z.infer<typeof figure>>;
