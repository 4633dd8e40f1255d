/** What the planner knew about the cases of a section. Comparisons match cases by it. */
import { z } from 'zod';

const plannedCase = z.looseObject({
  /**
   * The thread count, relative to the machine. `one-per-cpu`: the most threads of its sweep that have a CPU each.
   * `oversubscribed`: the most that outnumber their CPUs. `sweep`: any other count above 1.
   */
  role: z.enum(['one-thread', 'one-per-cpu', 'oversubscribed', 'sweep']),
  /** Its threads work on data of their own, so more CPUs should give more throughput. Absent: they contend. */
  independent: z.literal(true).optional(),
  /** What this section calls a case that it shares with an earlier one, whose label the case has. */
  label: z.string().optional(),
});

export const sectionPlan = z.looseObject({
  /** This and `question`: as the lab declares them, whatever CPUs the run used. */
  title: z.string(),
  question: z.string(),
  /** The section whose oversubscribed cases this one holds, because they ran on two CPUs of a larger machine. */
  partOf: z.string().optional(),
  /** The whole section ran on two CPUs of a larger machine. */
  onTwoCpus: z.literal(true).optional(),
  /** The section chose its placements, so they tell its cases apart. `false`: its threads followed `--pin`. */
  comparesPlacements: z.boolean(),
  /** Parameters that follow the thread count or the cache size, so that they differ between machines. */
  sizedToMachine: z.array(z.string()),
  /** Parameters for lengths of work that is calibrated to take the same time on every machine. */
  calibratedWork: z.array(z.string()).optional(),
  /** What the section measures that simulated machines lack: `memory bandwidth`. */
  notModelled: z.string().optional(),
  /** Its cases describe a single use and may have few trials, so comparisons of runs leave them out. */
  singleShot: z.literal(true).optional(),
  /** By cell id. */
  cases: z.record(z.string(), plannedCase),
});
