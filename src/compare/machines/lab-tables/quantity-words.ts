/** Says what the values of a lab's table are, where the table has a column for each machine. */

import { singular } from '../../../io/quantity.ts';
import type { Entry } from '../../../lab/conclude/overview.ts';
import { isPlainSpeed } from '../../../lab/conclude/overview-values.ts';
import { operationsText } from '../../../results/text/caption.ts';

/** Returns `time per acquisition`, `items per second` or `speedup`, if that describes all these values. */
export function quantityText(entries: readonly Entry[]): string | undefined {
  if (entries.length === 0 || !entries.every(({ part }) => isPlainSpeed(part))) return undefined;
  const operations = operationsText(entries.map(({ row }) => row.cell));
  if (entries.every(({ figure, than }) => than && figure?.quantity === 'speed')) return 'speedup';
  if (entries.some(({ than }) => than)) return undefined;
  if (entries.every(({ figure }) => figure?.quantity === 'cost')) return `time per ${singular(operations)}`;
  return entries.every(({ figure }) => figure?.unit.endsWith('/s')) ? `${operations} per second` : undefined;
}
