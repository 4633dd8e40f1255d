/** Long runs of one transaction at a time, on databases that are too large for the model checker. */
import type { Random } from 'crosscore/exercise';
import { transferred } from './programs.ts';
import type solution from './solution.ts';

export type Database = typeof solution;

/** Random transactions by random threads. Returns the first difference from the specification. */
export function serialRun(database: Database, threads: number, accounts: number, count: number, random: Random) {
  const size = database.sizeWords(threads, accounts);
  // A typed array would ignore a write past its end.
  const words = new Int32Array(new SharedArrayBuffer(4 * (size + 4096)));
  database.init(words, threads, accounts);
  const situation = `With threads = ${threads} and accounts = ${accounts}`;
  let balances: number[] = Array(accounts).fill(0);
  for (let nth = 1; nth <= count; nth++) {
    const [self, at, payer] = [random.below(threads), random.below(4), random.below(accounts)];
    const buffer = new Int32Array(accounts + 4).fill(-1);
    const said = `${situation}, transaction ${nth}`;
    if (accounts === 1 || random.below(8) === 0) {
      const range = [400, 2 ** 29][random.below(2)];
      balances = balances.map(() => random.below(range) - range / 2);
      buffer.set(balances, at);
      database.writeFrom(words, self, buffer, at);
      buffer.fill(-1);
    } else {
      const payee = (payer + 1 + random.below(accounts - 1)) % accounts;
      const amount = Math.max(1, random.below(2) === 0 ? random.below(50) : balances[payer] + 100 + random.below(2));
      const next = transferred(balances, [payer, payee, amount]);
      const found = database.transfer(words, self, payer, payee, amount);
      if (found !== (next !== undefined))
        return `${said}, a transfer of ${amount} from a balance of ${balances[payer]}, returns ${found}.`;
      balances = next ?? balances;
    }
    database.readInto(words, random.below(threads), buffer, at);
    const wrong = buffer.findIndex((word, i) => word !== (balances[i - at] ?? -1));
    if (wrong < 0) continue;
    return wrong - at in balances
      ? `${said} leaves ${balances[wrong - at]} in account ${wrong - at}, but readAll with at = ${at} finds ${buffer[wrong]}.`
      : `${situation}, readAll with at = ${at} writes into[${wrong}], which belongs to no account.`;
  }
  if (words.subarray(size).some((word) => word !== 0))
    return `${situation}, a transaction writes beyond the ${size} words that sizeWords returns.`;
}
