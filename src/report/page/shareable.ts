/** Result files and pages are shared, so they contain no absolute path and no message of a user's error. The terminal gets the full text. */
import { withoutFolders } from '../../io/public-text.ts';
import type { AnyRun } from '../../results/format/schema.ts';
import { publicCommand } from '../../results/format/stored-command.ts';
import type { SuiteResult } from '../../results/format/suite-result.ts';

type Replacement = readonly [quote: string, text: string];

export function shareable<Run extends AnyRun>(record: Run): Run {
  const { cells, notMeasured, warnings, privateTexts = [] } = record;
  const ownTexts = [
    ...cells.flatMap(({ checks }) => checks.details),
    ...notMeasured.map(({ reason }) => reason),
    ...warnings.map(({ message }) => message),
  ];
  const replacements = asQuoted([
    ...cells.map(({ error = '', publicError = error }): Replacement => [error, publicError]),
    ...ownTexts.map((text): Replacement => [text, text]),
    ...privateTexts.map(({ text, publicText }): Replacement => [text, publicText]),
  ]);
  const command = publicCommand(record.command);
  if (replacements.length === 0) return { ...record, command };
  // The conclusions quote errors too. Raw trials have no text, and are too large to copy.
  const rest = replacedIn({ ...record, command, cells: [] }, replacements);
  const publicCells = cells.map((cell) => ({
    ...replacedIn({ ...cell, trials: [] }, replacements),
    trials: cell.trials,
  }));
  return { ...rest, cells: publicCells };
}

export function shareableSuite<Run extends AnyRun>(suite: SuiteResult<Run>): SuiteResult<Run> {
  return {
    ...suite,
    command: publicCommand(suite.command),
    notMeasured: suite.notMeasured.map((missing) => ({ ...missing, reason: withoutFolders(missing.reason) })),
    runs: suite.runs.map(shareable),
  };
}

/** A sentence that quotes an error may drop its full stop or capitalize it. Longer errors come first. */
function asQuoted(replacements: readonly Replacement[]): Replacement[] {
  return [...new Map(replacements)]
    .map(([quote, text]): Replacement => [quote.replace(/\.$/, ''), withoutFolders(text).replace(/\.$/, '')])
    .filter(([quote, text]) => quote !== '' && quote !== text)
    .flatMap(([quote, text]): Replacement[] => [
      [quote, text],
      [capitalized(quote), capitalized(text)],
    ])
    .sort(([a], [b]) => b.length - a.length);
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function replacedIn<Json>(json: Json, replacements: readonly Replacement[]): Json {
  const replaced = (value: string): string =>
    replacements.reduce((result, [quote, text]) => result.replaceAll(quote, () => text), value);
  return JSON.parse(JSON.stringify(json), (key, value: unknown) => {
    if (key === 'publicError' || key === 'privateTexts') return undefined;
    return typeof value === 'string' ? replaced(value) : value;
  });
}
