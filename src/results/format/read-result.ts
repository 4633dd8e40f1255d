import { InvalidResult, parseResult, validResult } from './result-file.ts';
import { type LabResult, labResult, SCHEMA_NAME } from './schema.ts';

/** Labs write at most 36. With 200,000 in a cell, the statistics alone would take minutes. */
const MOST_TRIALS = 1000;

/**
 * Parse and validate the text of a lab's result file, or its bytes in any encoding of `decodeText`. Any 1.x is accepted,
 * unknown keys are kept.
 *
 * @throws InvalidResult naming the first key that is wrong, the version that is too new, or the limit that is passed.
 */
export function readResult(content: string | Buffer): LabResult {
  const value = parseResult(content, SCHEMA_NAME, 'a lab');
  const cells = 'cells' in value && Array.isArray(value.cells) ? value.cells : [];
  const crowded = cells.findIndex((cell) => cell?.trials?.length > MOST_TRIALS);
  if (crowded >= 0)
    throw new InvalidResult(
      `Expected at most ${MOST_TRIALS} trials per cell, found ${cells[crowded].trials.length} in cells[${crowded}]: name the file of a single run.`,
    );
  return validResult(value, labResult) as LabResult;
}
