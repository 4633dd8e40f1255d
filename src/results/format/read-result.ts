import { atOneDistance, labsAtOneDistance } from '../values/trials-at-distance.ts';
import { InvalidResult, parseResult, validResult } from './result-file.ts';
import { type LabResult, labResult, SCHEMA_NAME, SCHEMA_VERSION } from './schema.ts';
import { SUITE_SCHEMA_NAME, SUITE_SCHEMA_VERSION, type SuiteResult, suiteResult } from './suite-result.ts';
import { upgradeRun, withWholeOverview } from './upgrade-run.ts';

/** Far more than labs plan. With 200,000 in a cell, the statistics alone would take minutes. */
const MOST_TRIALS = 1000;
const MAX_CELLS = 100_000;
const MAX_RUNS = 1000;

/**
 * Parse and validate the text of a lab's result file, or its bytes in any encoding of `decodeText`. Any 1.x or 2.x is
 * accepted, and unknown keys are kept. The run gets its distance between the CPUs here, so that it has the same values
 * in every command. `withAllTrials` returns it as it is stored.
 *
 * @throws InvalidResult naming the first key that is wrong, the version that is too new, or the limit that is passed.
 */
export function readResult(content: string | Buffer): LabResult {
  return validRun(parseResult(content, { [SCHEMA_NAME]: SCHEMA_VERSION }, 'a lab'));
}

/** What a result file holds. */
export interface ResultFile {
  /** At least one. */
  readonly runs: readonly LabResult[];
  /** `null`: the file of a single lab. */
  readonly suite: SuiteResult | null;
}

/** As `readResult`, for the file of a lab or of a suite. */
export function readResults(content: string | Buffer): ResultFile {
  const versions = { [SCHEMA_NAME]: SCHEMA_VERSION, [SUITE_SCHEMA_NAME]: SUITE_SCHEMA_VERSION };
  const value = parseResult(content, versions, 'a lab');
  if (value.schema === SCHEMA_NAME) return { runs: [validRun(value)], suite: null };
  requireFew(value.runs, MAX_RUNS, 'runs');
  if (Array.isArray(value.runs)) for (const [at, run] of value.runs.entries()) requireFewTrials(run, `runs[${at}].`);
  const stored = Array.isArray(value.runs) ? { ...value, runs: value.runs.map(withWholeOverview) } : value;
  const suite = validResult(stored, suiteResult) as SuiteResult;
  const runs = labsAtOneDistance(suite.runs.map(upgradeRun));
  return { runs, suite: { ...suite, runs } };
}

function validRun(value: Record<string, unknown>): LabResult {
  requireFewTrials(value, '');
  return atOneDistance(upgradeRun(validResult(withWholeOverview(value), labResult) as LabResult));
}

function requireFew(list: unknown, max: number, things: string): void {
  if (Array.isArray(list) && list.length > max)
    throw new InvalidResult(`Expected at most ${max} ${things}, found ${list.length}: name the file of a single run.`);
}

/** @param place - the path of the run in its file. */
function requireFewTrials(run: { readonly cells?: unknown } | null, place: string): void {
  const cells = Array.isArray(run?.cells) ? run.cells : [];
  requireFew(cells, MAX_CELLS, 'cells');
  const crowded = cells.findIndex((cell) => cell?.trials?.length > MOST_TRIALS);
  if (crowded >= 0)
    throw new InvalidResult(
      `Expected at most ${MOST_TRIALS} trials per cell, found ${cells[crowded].trials.length} in ${place}cells[${crowded}]: name the file of a single run.`,
    );
}
