import { UnreadableFile } from '../../io/user-file.ts';
import { type ResultFile, readResults } from '../../results/format/read-result.ts';
import { InvalidResult, resultText } from '../../results/format/result-file.ts';
import { SCHEMA_NAME } from '../../results/format/schema.ts';
import { SUITE_SCHEMA_NAME } from '../../results/format/suite-result.ts';
import type { HandedIn } from './handed-in.ts';

/** What a file turned out to be. `page`: a report, which names its run but does not contain it. */
export type Found =
  | ({ readonly kind: 'runs' } & ResultFile)
  | { readonly kind: 'page'; readonly runId: string }
  | { readonly kind: 'problem'; readonly message: string }
  | { readonly kind: 'other' };

/** Reports of every released version have it, with the run's id. */
const PAGE_OF_RUN = /<p class="kicker">crosscore laboratory \/[\s\S]*<dt>Run<\/dt><dd><code>([^<]+)<\/code>/;

/** Never throws for what a file contains. */
export function readRun({ path, content }: HandedIn): Found {
  const isResult = /\.(?:json|gz)\b/i.test(path);
  try {
    if (content instanceof UnreadableFile) throw content;
    if (content.length === 0) throw new UnreadableFile('an empty file', { fix: 'copy it again' });
    const text = resultText(content);
    const [, runId] = text.startsWith('<') ? (PAGE_OF_RUN.exec(text) ?? []) : [];
    if (runId !== undefined) return { kind: 'page', runId };
    // Other files may lie beside results, also in JSON.
    if (![SCHEMA_NAME, SUITE_SCHEMA_NAME].some((name) => text.includes(`"${name}"`))) return { kind: 'other' };
    return { kind: 'runs', ...readResults(text) };
  } catch (error) {
    if (error instanceof InvalidResult) return { kind: 'problem', message: error.message };
    if (!(error instanceof UnreadableFile)) throw error;
    if (!isResult && !(content instanceof UnreadableFile)) return { kind: 'other' };
    return {
      kind: 'problem',
      message: `Expected a result file, found ${error.message}${error.fix === null ? '' : `: ${error.fix}`}.`,
    };
  }
}
