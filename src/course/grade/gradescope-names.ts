/** The students' names in Gradescope's export of an assignment, whose folders are only called `submission_<id>`. */
import { parseAllDocuments, YAMLError } from 'yaml';
import { z } from 'zod';
import { UnreadableFile } from '../../io/user-file.ts';
import { studentText } from './student-text.ts';

export const GRADESCOPE_METADATA = 'submission_metadata.yml';

/** Gradescope writes the keys as Ruby symbols. */
const SUBMITTER = z.object({
  ':name': z.string().optional(),
  ':email': z.string().optional(),
  ':sid': z.string().optional(),
});
const METADATA = z.record(z.string(), z.object({ ':submitters': z.array(SUBMITTER) }));

/** The failsafe schema keeps every value as text. The check for repeated keys takes quadratic time, and aliases are not expanded. */
const YAML_OPTIONS = { schema: 'failsafe', uniqueKeys: false, maxAliasCount: -1, logLevel: 'error' } as const;
/** An alias after this marker could not refer to an anchor before it. */
const DOCUMENT_END = /^\.\.\.$/gm;
const FIX = 'export the submissions again';

/** Returns the names of the submitters by their folder, or why they cannot be read. A group has several. */
export function gradescopeNames(content: Buffer | UnreadableFile): Map<string, string[]> | UnreadableFile {
  const text = studentText(content);
  if (text instanceof UnreadableFile) return text;
  let documents: unknown[];
  try {
    documents = valuesIn(text);
  } catch (cause) {
    const line = cause instanceof YAMLError && cause.linePos ? ` in line ${cause.linePos[0].line}` : '';
    return new UnreadableFile(`invalid YAML${line}`, { cause, fix: FIX });
  }
  const { data } = z.array(METADATA).min(1).safeParse(documents);
  if (data === undefined) return new UnreadableFile('a file that does not list the submitters', { fix: FIX });
  return new Map(
    data
      .flatMap((submissions) => Object.entries(submissions))
      .map(([folder, { ':submitters': submitters }]) => [
        folder,
        submitters.flatMap((submitter) => submitter[':name'] || submitter[':email'] || submitter[':sid'] || []),
      ]),
  );
}

/** After a grader's output that ends in empty lines, Gradescope may end the YAML document and go on in another. */
function valuesIn(text: string): unknown[] {
  const values = parseAllDocuments(text.replaceAll(DOCUMENT_END, ''), YAML_OPTIONS).map((document) => {
    if (document.errors.length > 0) throw document.errors[0];
    return document.toJS(YAML_OPTIONS);
  });
  return values.filter(Boolean);
}
