/** Why a strategy cannot replace the others of its run, however fast it is. */
import type { Cell, LabResult } from '../format/schema.ts';
import { withholdsItems } from './ranking-rule.ts';

/** The family of a replication protocol is its consistency model. */
const STRONGEST_CONSISTENCY = 'linearizable';

/** Returns a predicate such as `overwrites unread items`, or `null` if the strategy promises as much as the others. */
export function weakerGuarantee(cell: Cell, record: Pick<LabResult, 'subjects'>): string | null {
  if (withholdsItems(cell, record)) return 'delays items until flush()';
  const ofKind = record.subjects.filter(({ kind }) => kind === cell.kind);
  const subject = ofKind.find(({ name }) => name === cell.subject);
  if (subject?.facts.overflow === 'overwrite') return 'overwrites unread items';
  const hasStrongest = ofKind.some(({ family }) => family === STRONGEST_CONSISTENCY);
  return hasStrongest && subject?.family !== STRONGEST_CONSISTENCY ? `is not ${STRONGEST_CONSISTENCY}` : null;
}
