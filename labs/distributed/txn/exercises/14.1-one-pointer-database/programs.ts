/** The specification of the database, its test programs, and the wording of their failures. */
import { join } from 'node:path';
import { type Call, type Failure, type Model, type Returned, type SmallProgram, sharedWords } from 'crosscore/exercise';

const MIN_BALANCE = -100;
/** The base in which the driver returns balances. Three of them fit into its result. */
const BASE = 1001;
const READS = ['read', 'watchedRead'];

export const upTo = (count: number): number[] => [...Array(count).keys()];

/** The balances after a transfer, or `undefined` if it must be declined. */
export function transferred(balances: readonly number[], [payer, payee, amount]: readonly number[]) {
  if (balances[payer] - amount < MIN_BALANCE) return undefined;
  return balances.with(payer, balances[payer] - amount).with(payee, balances[payee] + amount);
}

const encode = (balances: readonly number[]): number => balances.reduce((all, one) => (Math.imul(all, BASE) + one) | 0);

function decode(digits: number, count: number): number[] {
  const rest = Math.round(digits / BASE);
  return count === 1 ? [digits] : [...decode(rest, count - 1), digits - rest * BASE];
}

/** `made` counts the transactions of the pending call of `updates`; only one thread calls that. */
type State = { readonly balances: readonly number[]; readonly made: number };

/** Strict serializability is linearizability, with the database as the object and transactions as its operations. */
function serial(accounts: number): Model<State> {
  const from = (first: number): number[] => upTo(accounts).map((i) => first + i);
  return {
    name: 'database',
    initial: { balances: Array(accounts).fill(0), made: 0 },
    ignoresOverlap: true,
    key: ({ balances, made }) => `${balances} ${made}`,
    outcomes(state, { name, args }) {
      const { balances, made } = state;
      if (name === 'write') return [{ state: { balances: from(args[0]), made }, result: 0 }];
      if (name === 'transfer') {
        const next = transferred(balances, args);
        return [{ state: { balances: next ?? balances, made }, result: next ? 1 : 0 }];
      }
      if (name !== 'updates') return [{ state, result: READS.includes(name) ? encode(balances) : 0 }];
      const [count, least] = args;
      const next =
        least === 0 ? from(3 * made + 1) : transferred(balances, [made % 3, (made + 1) % 3, least + (made % 13)]);
      const ends = { state: { balances, made: 0 }, result: made };
      const goesOn = { state: { balances: next ?? balances, made: made + 1 }, result: 0, isPart: true } as const;
      return made === count ? [ends] : [ends, goesOn];
    },
  };
}

function resultText({ name, args: [accounts] }: Call, result: number): string {
  if (name === 'transfer') return String(result === 1);
  if (!READS.includes(name)) return name === 'updates' ? String(result) : 'nothing';
  return accounts > 3 ? `${accounts} balances` : `the balances ${decode(result, accounts).join(', ')}`;
}

/** A call of the driver, given the number of accounts. `program` appends the thread's index. */
export type Transaction = (accounts: number) => Call;

export const read: Transaction = (accounts) => ({ name: 'read', args: [accounts] });
export const watchedRead: Transaction = (accounts) => ({ name: 'watchedRead', args: [accounts] });
export const awaitCommit: Transaction = () => ({ name: 'awaitCommit', args: [] });
export const write =
  (first: number): Transaction =>
  (accounts) => ({ name: 'write', args: [first, accounts] });
export const transfer =
  (payer: number, payee: number, amount: number): Transaction =>
  (accounts) => ({ name: 'transfer', args: [payer % accounts, payee % accounts, amount] });

/** A series of updates on three accounts. After small transfers, the balances seldom repeat. */
export const transfers =
  (count: number, least = 1): Transaction =>
  () => ({ name: 'updates', args: [count, least] });
export const writes = (count: number): Transaction => transfers(count, 0);
export const reads =
  (count: number): Transaction =>
  () => ({ name: 'reads', args: [count] });
export const stop: Transaction = () => ({ name: 'stop', args: [] });

export function program(threads: Transaction[][], accounts = 3, selves = upTo(threads.length)): SmallProgram {
  return {
    driver: join(import.meta.dirname, 'driver.ts'),
    threads: threads.map((all, thread) =>
      all.map((one) => one(accounts)).map(({ name, args }) => ({ name, args: [...args, selves[thread]] })),
    ),
    sizes: { threads: Math.max(...selves) + 1, valueWords: accounts },
    regions: { into: sharedWords(accounts), gate: sharedWords(1, 'STOP') },
    privateWords: accounts,
    model: serial(accounts),
    resultText,
  };
}

/** A program whose results are not checked. */
export function unchecked(threads: Transaction[][]): SmallProgram {
  const { model: _, ...rest } = program(threads);
  return rest;
}

export function explain({ thread, call, text }: Returned): string {
  const what = READS.includes(call.name) ? 'readAll' : call.name;
  return `Not strictly serializable: thread ${thread}'s ${what} returns ${text}, which no serial order of the transactions explains. An update was lost, or a transaction saw a stale, uncommitted or reused version.`;
}

/** One call of `updates` makes many transactions. */
function mayHaveReplacedVersion(steps: Failure['steps']): boolean {
  return steps.some(
    ({ begins, returned }) => begins?.name === 'updates' || returned.some(({ call }) => !READS.includes(call.name)),
  );
}

export function diagnose({ kind, sentence, steps, culprits }: Failure): string | undefined {
  const faulty = culprits.map((at) => steps[at]);
  const places = faulty.map(({ thread, site }) => `thread ${thread} in ${site.functions.at(-1)} (line ${site.line})`);
  if (kind === 'race')
    return `Data race on ${faulty[0].word} between ${places.join(' and ')}. If it is a balance, a version was written while another thread could still use it. Any other word that changes while it is shared needs Atomics.`;
  const cause = mayHaveReplacedVersion(steps)
    ? 'Is an old version never reclaimed, or does a writer wait for a thread that is in no transaction?'
    : 'No update has finished yet: check the condition that ends the loop.';
  if (kind === 'livelock' && faulty.length > 0) return `No progress: ${places[0]} repeats forever. ${cause}`;
  if (sentence.startsWith('Deadlock or livelock'))
    return `No progress: all threads run, but no transaction returns. ${cause}`;
}
