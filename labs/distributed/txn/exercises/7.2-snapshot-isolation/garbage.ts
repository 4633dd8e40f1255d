/** Whether a database lets go of old versions. The JavaScript heap tells, so the database may have any design. */
import { queryObjects } from 'node:v8';
import type { Random } from 'crosscore/exercise';
import type { Database, Value } from './solution.ts';
import type { Program } from './specification.ts';

const KEYS = 10;
const TRANSACTIONS = 5000;
const OPEN = 5;
const MAX_VALUES = 500;

/** Some transactions are open at all times. They end in every way: by commit, conflict or abort, with or without writes. */
function churn(database: Database, newValue: () => Value, random: Random): void {
  const open = Array.from({ length: OPEN - 1 }, () => database.begin());
  const anyKey = (): string => `k${random.below(KEYS)}`;
  for (let count = 0; count < TRANSACTIONS; count++) {
    open.push(database.begin());
    const [oldest] = open.splice(0, 1);
    oldest.read(anyKey());
    if (random.below(10) === 0) oldest.delete(anyKey());
    for (let writes = random.below(3); writes > 0; writes--) oldest.write(anyKey(), newValue());
    if (random.below(5) === 0) oldest.abort();
    else oldest.commit();
  }
}

export function checkGarbage(program: Program, random: Random): string | undefined {
  class Row {}
  const database = program.open();
  churn(database, () => new Row(), random);
  // Collects garbage first, so it counts only what is reachable.
  const kept = queryObjects(Row, { format: 'count' });
  // Without a later use, the database itself would be garbage.
  database.begin().abort();
  if (kept <= MAX_VALUES) return undefined;
  return `After ${TRANSACTIONS.toLocaleString('en')} short transactions on ${KEYS} keys, the database still holds more than ${MAX_VALUES} values. Discard the versions that no open transaction can read. A transaction is no longer open once it has committed (even without writes), lost a conflict or aborted.`;
}
