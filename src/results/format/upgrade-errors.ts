/** Before 2.1, a file did not keep the message of a user's error apart from crosscore's own words. So no stored reason is shared. */
import type { Reason } from '../../io/reason.ts';
import type { RunFields } from './schema.ts';

const PUBLIC_ERROR = 'The reason may contain private text, so only the report command prints it.';

export function upgradeErrors(run: RunFields): RunFields {
  if (!run.schemaVersion.startsWith('1.') && run.schemaVersion !== '2.0') return run;
  const cells = run.cells.map((cell) => (cell.error === undefined ? cell : { ...cell, publicError: PUBLIC_ERROR }));
  const privateTexts = [...overloads(run), ...rejections(run)];
  return { ...run, cells, ...(privateTexts.length > 0 && { privateTexts }) };
}

/** `lab function` said why it left out Promise.all. */
function overloads({ notMeasured }: RunFields): Reason[] {
  return notMeasured
    .filter(({ what }) => what === 'Promise.all')
    .map(({ reason }) => ({ text: reason, publicText: 'the function threw when many calls ran at once' }));
}

/** Before 2.0, a warning said why a thenable was not awaited. */
function rejections({ warnings }: RunFields): Reason[] {
  return warnings
    .filter(({ code }) => code === 'scenario/unawaited-thenable')
    .map(({ evidence }) => ({ text: String(evidence.reason), publicText: 'was rejected or did not settle' }));
}
