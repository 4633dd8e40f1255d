/**
 * The result file `native-result` 1.1 of `npm run bench:native`: its definition and its reader. Within 1.x keys are only
 * added, and unknown keys survive. Names and keys that `lab-result` also has mean the same.
 */
import { z } from 'zod';
import { machine } from './machine-schema.ts';
import { parseResult, validResult } from './result-file.ts';
import type { Plain } from './schema.ts';

export const NATIVE_SCHEMA_NAME = 'native-result';
export const NATIVE_SCHEMA_VERSION = '1.1';

/** Nanoseconds per operation. */
const ns = z.number().positive();

/** With a 95 % interval, or null at both ends if there were too few rounds. */
const ratio = z.looseObject({
  estimate: z.number().positive(),
  low: z.number().positive().nullable(),
  high: z.number().positive().nullable(),
});

const cost = z.looseObject({
  /** The trimmed geometric mean of the rounds. */
  ns,
  /** Time per operation over that of the best peer; null if they were never measured in one round of this phase. */
  ratio: ratio.nullable(),
});

const row = z.looseObject({
  title: z.string(),
  /** What differed between our subjects and the peers, in sentences. */
  notes: z.array(z.string()).optional(),
  subjects: z.array(
    z.looseObject({ name: z.string(), costs: z.looseObject({ js: cost.optional(), wasm: cost.optional() }) }),
  ),
  /** The best first. */
  peers: z.array(
    z.looseObject({
      name: z.string(),
      /** The trimmed geometric mean of the rounds. */
      ns,
      /** The pauses after a failed attempt with which it was best. */
      pauses: z.number().optional(),
    }),
  ),
});

/** A part of the run in which passing a word between the CPUs took about the same time. */
const phase = z.looseObject({
  /** Median of the native round trips. */
  roundTripNs: z.number().positive(),
  /** Share of all visits: 0.5 is half of them. */
  share: z.number().positive().max(1),
  rows: z.array(row),
});

/** One trial. */
const visit = z.looseObject({
  /** Each round visits every entry once, in random order. Ratios pair the visits of one round. */
  round: z.number().int().nonnegative(),
  /** Title of the row. */
  row: z.string(),
  /** Of the subject or the peer. */
  name: z.string(),
  backend: z.enum(['js', 'wasm', 'native']),
  pauses: z.number().optional(),
  ns,
  /** The control just before the trial: a native round trip. */
  controlNs: z.number().positive(),
});

export const nativeResult = z.looseObject({
  schema: z.literal(NATIVE_SCHEMA_NAME),
  schemaVersion: z.string(),
  startedAt: z.iso.datetime(),
  durationMs: z.number().nonnegative(),
  /** `false`: interrupted; finished trials were kept. */
  complete: z.boolean(),
  /** The checkout that measured. */
  crosscore: z.looseObject({ version: z.string(), commit: z.string().nullable(), dirty: z.boolean().nullable() }),
  /** Reproduces the run. */
  command: z.string(),
  /** Of the order and of the intervals. */
  seed: z.number().int().nonnegative(),
  trialMs: z.number().positive(),
  /** Thread i ran on CPU i modulo their number. */
  cpus: z.array(z.number().int().nonnegative()),
  machine,
  compiler: z.looseObject({ name: z.string(), version: z.string(), options: z.array(z.string()) }),
  /** Those that were installed. Some do not state their version. */
  libraries: z.array(z.looseObject({ name: z.string(), version: z.string().nullable() })),
  /** What follows from `visits`. */
  phases: z.array(phase),
  /** In measured order. */
  visits: z.array(visit),
  /** One sentence for each entry that failed and was not visited again. */
  failures: z.array(z.string()),
});

export type NativeResult = Plain<z.infer<typeof nativeResult>>;
export type Phase = Plain<z.infer<typeof phase>>;
export type RowResult = Plain<z.infer<typeof row>>;
export type Cost = Plain<z.infer<typeof cost>>;
export type Ratio = Plain<z.infer<typeof ratio>>;

/**
 * Parse and validate the text or the bytes of such a file.
 *
 * @throws InvalidResult naming the first key that is wrong, or the version that is too new.
 */
export function readNativeResult(content: string | Buffer): NativeResult {
  const value = parseResult(content, { [NATIVE_SCHEMA_NAME]: NATIVE_SCHEMA_VERSION }, 'npm run bench:native');
  return validResult(value, nativeResult) as NativeResult;
}
