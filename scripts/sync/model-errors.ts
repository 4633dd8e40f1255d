/** The table of the simulator's errors, from the values that simulated runs print. */
import { markdownTable } from '../../src/io/markdown-table.ts';
import { MODEL_ERRORS, type ModelError } from '../../src/results/caveats/model-error.ts';

export function renderModelErrors(): string {
  return markdownTable(
    ['per operation', 'error', 'cases within 1.5x', 'largest error: simulated, measured'],
    [
      tableRow('time, ns', MODEL_ERRORS.timeNs),
      tableRow('handoffs', MODEL_ERRORS.handoffs),
      tableRow('failed attempts', MODEL_ERRORS.failedAttempts),
    ],
  );
}

function tableRow(name: string, { factor, cases, closeCases, furthest }: ModelError): string[] {
  const { subject, simulated, measured } = furthest;
  return [name, factor.toFixed(2), `${closeCases} of ${cases}`, `\`${subject}\`: ${simulated}, ${measured}`];
}
