/** What "last write wins" needs to converge. Any R and W do, so the quorums are no rule. */
import type { Rule } from '../rule.ts';
import { type Disk, timestampsAreUnique, versionsAdvance } from './_versions.ts';

const SOURCE = 'DeCandia et al. 2007, §6, timestamp-based reconciliation';

export const RULES: readonly Rule<object, Disk>[] = [versionsAdvance(SOURCE), timestampsAreUnique(SOURCE)];
