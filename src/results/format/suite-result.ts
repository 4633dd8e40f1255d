/** The file `suite-result` 1.0: ordinary results of several labs on one machine. Within 1.x keys are only added. */
import { z } from 'zod';
import { type AnyRun, type LabResult, labResult, type Plain } from './schema.ts';

export const SUITE_SCHEMA_NAME = 'suite-result';
export const SUITE_SCHEMA_VERSION = '1.0';
/** Where suites are written, beside the folders of the labs. */
export const SUITE_FOLDER = 'suite';

const header = z.looseObject({
  schema: z.literal(SUITE_SCHEMA_NAME),
  schemaVersion: z.string().regex(/^1\.\d+$/),
  suiteId: z.string().min(1),
  /** Reproduces the suite. */
  command: z.string(),
  /** Labs without a finished run, and why. `lacks`: the machine cannot run it; `failed`: an error; neither: interrupted. */
  notMeasured: z.array(
    z.looseObject({
      lab: z.string(),
      reason: z.string(),
      lacks: z.literal(true).optional(),
      failed: z.literal(true).optional(),
    }),
  ),
});

export const suiteResult = header
  .extend({
    /** At most one for each lab, in the order in which they were measured. */
    runs: z.array(labResult).min(1),
  })
  .superRefine(({ runs }, context) => {
    const labs = runs.map(({ lab }) => lab.name);
    const at = labs.findIndex((name, i) => labs.indexOf(name) < i);
    if (at >= 0) context.addIssue({ code: 'custom', path: ['runs', at], message: `lab ${labs[at]} occurs twice` });
  });

export type SuiteResult<Run extends AnyRun = LabResult> = Plain<z.infer<typeof header>> & {
  readonly runs: readonly Run[];
};

/** The JSON Schema (draft 2020-12) of a suite's file, for readers in other languages. */
export function suiteJsonSchema(): Record<string, unknown> {
  return { title: `${SUITE_SCHEMA_NAME} ${SUITE_SCHEMA_VERSION}`, ...z.toJSONSchema(suiteResult) };
}

/** The id of the section that a suite adds to some labs. No lab's command measures it. */
export const DOUBLING_SECTION = 'doubling';
