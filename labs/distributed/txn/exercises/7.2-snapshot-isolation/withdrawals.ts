/** The concurrent-withdrawal attack: ten requests each try to withdraw the whole balance of one account. */
import type { Level } from './levels.ts';
import type { Transaction } from './solution.ts';

const BALANCE = 100;
const REQUESTS = 10;

/** How an application stores an account. */
export interface Schema {
  balance(transaction: Transaction): number;
  debit(transaction: Transaction, balance: number, request: number): void;
}

export const ONE_ROW: Schema = {
  balance: (transaction) => Number(transaction.read('account')),
  debit: (transaction, balance) => transaction.write('account', balance - BALANCE),
};

/** Each withdrawal inserts a row, and the balance is the sum of all rows. */
export const LEDGER: Schema = {
  balance: (transaction) => transaction.scan('account', 'account~').reduce((sum, [, row]) => sum + Number(row), 0),
  debit: (transaction, _balance, request) => transaction.write(`account/${request}`, -BALANCE),
};

/** The sum of the committed withdrawals. Concurrent requests all check the balance before the first one debits it. */
export function paidOut(level: Level, schema: Schema, timing: 'concurrent' | 'serial'): number {
  const database = level.open();
  const deposit = database.begin();
  deposit.write('account', BALANCE);
  deposit.commit();
  database.setPartitioned?.(true);
  const check = (request: number): (() => boolean) => {
    const transaction = database.begin();
    const balance = schema.balance(transaction);
    const isCovered = balance >= BALANCE;
    return () => {
      if (isCovered) schema.debit(transaction, balance, request);
      return transaction.commit() && isCovered;
    };
  };
  const requests = Array.from({ length: REQUESTS }, (_, request) => request);
  const paid =
    timing === 'serial'
      ? requests.filter((request) => check(request)())
      : requests.map(check).filter((finish) => finish());
  return BALANCE * paid.length;
}
