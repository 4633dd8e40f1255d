/** Stores the record of a violation. */
import { join } from 'node:path';
import { historyPage } from '../../check/linearizable/history-html.ts';
import { describe } from '../../check/stress/configuration.ts';
import type { Violation } from '../../check/stress/stress.ts';
import { JSON_OBJECT } from '../../io/file-formats.ts';
import { writeMarked } from '../../io/write.ts';
import { writePage } from '../../io/write-page.ts';
import { NO_CULPRIT } from './stress-print.ts';

/**
 * Writes `stress/SUBJECT-SEED.json` and, if there is a history, an HTML page. Yields the path of each when it is written.
 *
 * @throws WriteFailed
 */
export function* recordViolation(folder: string, { subject, configuration, result }: Violation): Generator<string> {
  const { round, ...drawn } = configuration;
  const path = join(folder, 'stress', `${subject}-${configuration.seed}`);
  const { wrong, publicWrong = wrong, history = [], culprits = [] } = result;
  const text = describe(configuration);
  const record = {
    subject,
    violation: publicWrong,
    configuration: { ...drawn, text, scene: { driver: round.driver, says: round.says } },
    // Times in nanoseconds; an operation without a result did not return.
    culprits,
    history,
  };
  writeMarked(`${path}.json`, `${JSON.stringify(record, null, 1)}\n`, JSON_OBJECT);
  yield `${path}.json`;
  if (history.length === 0) return;
  // The page adds the full stop.
  const reason = [
    publicWrong ?? '',
    ...(culprits.length === 0 ? [`${NO_CULPRIT} The drawing starts with the first operations.`] : []),
  ]
    .join(' ')
    .replace(/\.$/, '');
  const page = historyPage(`${subject}: ${text}`, history, { verdict: 'illegal', reason, culprits });
  writePage(`${path}.html`, page);
  yield `${path}.html`;
}
