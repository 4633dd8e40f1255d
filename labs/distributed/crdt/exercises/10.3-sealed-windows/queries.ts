/** Queries over a day of a bank account. Each returns the facts that it derives from the amounts. */
export type Facts = (amounts: readonly number[]) => string[];

export const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);
const deposits = (amounts: readonly number[]): number[] => amounts.filter((amount) => amount > 0);
const fact = (holds: boolean): string[] => (holds ? ['yes'] : []);

/** The account starts at 0. */
export function lowestBalance(amounts: readonly number[]): number {
  let [current, lowest] = [0, 0];
  for (const amount of amounts) {
    current += amount;
    lowest = Math.min(lowest, current);
  }
  return lowest;
}

export const QUERIES: Readonly<Record<string, Facts>> = {
  'withdrawals over 25': (amounts) => amounts.filter((amount) => amount < -25).map(String),
  'deposits reach 100': (amounts) => fact(sum(deposits(amounts)) >= 100),
  'deposits with a refund': (amounts) =>
    deposits(amounts)
      .filter((amount) => amounts.includes(-amount))
      .map(String),
  'deposits without a refund': (amounts) =>
    deposits(amounts)
      .filter((amount) => !amounts.includes(-amount))
      .map(String),
  'balance reaches 100': (amounts) => fact(sum(amounts) >= 100),
  balance: (amounts) => [String(sum(amounts))],
  'lowest balance': (amounts) => [String(lowestBalance(amounts))],
};
