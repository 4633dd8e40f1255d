/** What tables, charts and sentences call a benchmark's operations. */
import { singular } from '../../io/quantity.ts';
import type { Cell } from '../format/schema.ts';

/** Result files have the name on the left. */
const PLAIN_NAMES: ReadonlyMap<string, string> = new Map([['episodes', 'phases']]);

export function operationsName({ ops = 'operations' }: Cell['metric']): string {
  return PLAIN_NAMES.get(ops) ?? ops;
}

export function operationName(metric: Cell['metric']): string {
  return singular(operationsName(metric));
}
