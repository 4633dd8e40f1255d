/** The `overview` of a result file: its tables, its findings and its recommendation. */
import { z } from 'zod';
import { figure } from './evidence-schema.ts';

const index = z.number().int().nonnegative();

/** A value of a table. Its `cells` are its case and, for a ratio, the baseline. */
const value = figure.extend({
  /** Its confidence interval is wide. */
  isNoisy: z.literal(true).optional(),
  /** In a user's scenario with several functions: the `index` of the function whose calls it counts. */
  functionIndex: index.optional(),
  /** In a column with dots: the value of each trial. */
  trials: z.array(z.number()).optional(),
  /** What the value shows, if the report highlights it: `a lock that starved a thread`. */
  problem: z.string().optional(),
});

const column = z.looseObject({
  /** The `quantity` of its values, or `null` if its rows differ in that. */
  quantity: z.string().nullable(),
  /** Times are better when lower, and rates and speedups when higher. Other values have no order. */
  better: z.enum(['lower', 'higher']).nullable(),
  /** Its values are the cases' own times, rates or speedups, and not percentiles or counts of them. */
  isSpeed: z.boolean(),
  /** It counts something in the cases of `barColumn`. */
  isCount: z.literal(true).optional(),
  /** Its values are simulated. The terminal leaves it out beside measured columns. */
  isSimulated: z.literal(true).optional(),
  /** How the report draws its values, in a table that has no `bars`. */
  view: z.enum(['bars', 'dots']).optional(),
  /** Readers see this in place of its head: `8 threads` for `8`. */
  screenHead: z.string().optional(),
  /** For waits: the typical length of a trial, which limits them. */
  trialNs: z.number().positive().optional(),
  /** In a table with a `curve`, the thread count of this point. Other columns are not on the curve. */
  threads: z.number().int().positive().optional(),
  /** The part of the machine that these threads fill: `one socket`. */
  boundary: z.string().optional(),
});

const row = z.looseObject({
  name: z.string(),
  /** What sets it apart from the other rows: `spins, FIFO`. */
  detail: z.string().optional(),
  /** The heading that it shares with its neighbours: `FIFO`. */
  group: z.string().optional(),
  /** Its speed in `barColumn`, in a unit that only the rows of one table share; 0 without one. */
  size: z.number().nonnegative(),
  /** A text for each column. */
  values: z.array(z.string()),
  /** A cell id for each column. */
  cells: z.array(z.string().nullable()),
  /** A number for each column; `null` where the row has none. */
  figures: z.array(value.nullable()).optional(),
  /** Its values may not be ranked, so it has no bar. */
  isUnranked: z.literal(true).optional(),
});

const table = z.looseObject({
  title: z.string(),
  /** The workload that its cases share. */
  caption: z.string().optional(),
  /** The ids of the sections that measured its values and their baselines. */
  sections: z.array(z.string()).optional(),
  heads: z.array(z.string()),
  /** What the values below each head are. */
  columns: z.array(column).optional(),
  rows: z.array(row),
  /** What the marks mean, and where a curve ends, in whole sentences. */
  notes: z.array(z.string()),
  /** The title that readers see, with the unit, and the terminal's notes in order of importance. */
  onScreen: z
    .looseObject({
      title: z.string(),
      /** What the marks beside its values mean. The terminal prints all of them. */
      marks: z.array(z.string()).optional(),
      notes: z.array(z.string()),
      /** Which values the bars show. The terminal prints it only if it has room for the bars. */
      barsNote: z.string().optional(),
    })
    .optional(),
  bars: z.enum(['linear', 'log', 'none']),
  /** The column that the bars show. */
  barColumn: index,
  /** What that column prints: a `speed` (a rate or a speedup) is the row's `size`, and a `time` or a `slowdown` its inverse. */
  barQuantity: z.enum(['time', 'speed', 'slowdown']).optional(),
  /** The column that shows a measured count of the cases in `barColumn`. */
  countColumn: index.optional(),
  /** The file's `traffic` has counts for its rows. */
  countsTransfers: z.literal(true).optional(),
  /** Its rows are curves over the thread count on one workload. A row's `group` is its family. */
  curve: z
    .looseObject({
      quantity: z.enum(['throughput', 'time', 'speedup']),
      /** Names the values on an axis: `million acquisitions per second`. Times have no unit there, because they are scaled. */
      label: z.string(),
    })
    .optional(),
  /** Its rows are strategies and its columns workloads, so the report shades it. */
  shaded: z.literal(true).optional(),
  /** The terminal shows it only with `--verbose`. */
  isInReportOnly: z.literal(true).optional(),
});

/** One result of a run. Its parts are joined only when it is printed. */
const finding = z.looseObject({
  /** States the figure. */
  sentence: z.string(),
  /** The sentences that follow it: what limits the figure, and how the same rows compare elsewhere. */
  remarks: z.array(z.string()).optional(),
  /** Only if the run confirms the effect. */
  cause: z.string().optional(),
  /** Conditions and remedies, in whole sentences. */
  note: z.string().optional(),
  /** JavaScript that goes with it. Only the advice of a 1.x file has any. */
  code: z.string().optional(),
  /** Only a finding of a 1.x file may lack it. */
  figure: figure.optional(),
  /** The other values that the sentence rests on, such as those at each point of a sweep. */
  furtherFigures: z.array(figure).optional(),
  /** The table of the figure's first cell, if the finding compares two values of the tables. */
  table: index.optional(),
  /** The id of the section whose question it answers. */
  section: z.string().optional(),
  /** The terminal leaves it out. Such findings come last. */
  isInReportOnly: z.literal(true).optional(),
});

const choice = z.looseObject({
  /** Says what to use. For the library's object, it also says why, and what that costs against the fastest row. */
  sentence: z.string(),
  /** The terminal prints this instead: what to use, why, and an alternative if that is much faster. */
  onScreen: z.string().optional(),
  cell: z.string(),
  code: z.string(),
  /** The table that shows the cell, if any does. */
  table: index.optional(),
  /** The fastest of the rows that are clearly faster and not for teaching only, with its condition. */
  alternative: z.looseObject({ sentence: z.string(), cell: z.string(), code: z.string().optional() }).optional(),
});

const atDistance = z.looseObject({ estimate: z.number().positive(), trials: z.array(z.number().positive()) });

/** A speed of the first table at both distances between the CPUs. */
const distanceEffect = z.looseObject({
  name: z.string(),
  /** The head of its column, if the table has several. */
  workload: z.string().optional(),
  unit: z.string(),
  near: atDistance,
  far: atDistance,
  /** How many times as long it takes when far. It needs two trials at each distance. */
  slowdown: z.number().positive().optional(),
  /** The change is larger than a tie, and than the scatter of the trials. */
  isClear: z.boolean(),
});

const distanceEffects = z.looseObject({
  sentence: z.string(),
  /** Only if the run's counts support it. */
  cause: z.string().optional(),
  /** Of a table with several workloads, only those in which some change is clear. */
  values: z.array(distanceEffect),
});

export const overview = z.looseObject({
  tables: z.array(table),
  /** The most important come first. */
  findings: z.array(finding),
  choice: choice.optional(),
  /** Whether time alone decides between the lab's strategies. */
  ranksByTime: z.boolean(),
  /** If the host moved the CPUs: the headline's ratio at the other distance, and the first table at both. */
  otherDistance: z
    .looseObject({
      roundTripNs: z.number().positive(),
      headlineRatio: z.number().optional(),
      table: table.optional(),
      /** What the report draws. */
      effects: distanceEffects.optional(),
    })
    .optional(),
});
