/** Which anomalies a level allows: pairs of short transactions run in all their interleavings. */
import type { Level } from './levels.ts';
import type { Transaction } from './solution.ts';

/** What the clients saw. Keys x, y and z start at 0, T1 writes 1, T2 writes 2, and a scan yields the sum of all values. */
interface Observed {
  /** By transaction. */
  readonly reads: readonly (readonly unknown[])[];
  readonly final: Transaction;
}

interface Anomaly {
  readonly name: string;
  /** The calls of T1 and T2 after `begin`. */
  readonly forms: readonly (readonly [string, string])[];
  /** Asked only if no commit has failed. */
  occurred(observed: Observed): boolean;
}

const missedEachOther = ({ reads }: Observed): boolean => reads.every(([first]) => first === 0);
const sawTwoStates = ({ reads: [ofT1] }: Observed): boolean => ofT1[0] !== ofT1.at(-1);

/** A read of y between two other calls moves a cursor away from x. */
export const ANOMALIES: readonly Anomaly[] = [
  {
    name: 'dirty write',
    forms: [['write x, write y, commit', 'write x, write y, commit']],
    occurred: ({ final }) => final.read('x') !== final.read('y'),
  },
  {
    name: 'dirty read',
    forms: [['write x, abort', 'read x, commit']],
    occurred: ({ reads: [, ofT2] }) => ofT2[0] === 1,
  },
  {
    name: 'lost update',
    forms: [
      ['read x, write x, commit', 'read x, write x, commit'],
      ['read x, read y, write x, commit', 'read x, write x, commit'],
    ],
    occurred: missedEachOther,
  },
  {
    name: 'fuzzy read',
    forms: [
      ['read x, read x, commit', 'write x, commit'],
      ['read x, read y, read x, commit', 'write x, commit'],
    ],
    occurred: sawTwoStates,
  },
  {
    name: 'read skew',
    // One form: Berenson and others define it for reads without a cursor, so no cursor may stay on x.
    forms: [['read x, read y, read z, commit', 'write x, write z, commit']],
    occurred: sawTwoStates,
  },
  {
    name: 'write skew',
    forms: [
      ['read x, write z, commit', 'read z, write x, commit'],
      ['read x, read y, write z, commit', 'read z, write x, commit'],
    ],
    occurred: missedEachOther,
  },
  {
    name: 'phantom',
    forms: [
      ['scan, scan, commit', 'write b, commit'],
      ['scan, write a, commit', 'scan, write b, commit'],
    ],
    occurred: (observed) => (observed.reads[1].length === 0 ? sawTwoStates : missedEachOther)(observed),
  },
];

/** Each is a list of whose turn it is, 0 or 1. */
function interleavings(first: number, second: number): number[][] {
  if (first + second === 0) return [[]];
  return [
    ...(first > 0 ? interleavings(first - 1, second).map((rest) => [0, ...rest]) : []),
    ...(second > 0 ? interleavings(first, second - 1).map((rest) => [1, ...rest]) : []),
  ];
}

/** Returns undefined if a commit fails. */
function observe(level: Level, scripts: string[][], turns: number[], isPartitioned: boolean): Observed | undefined {
  const database = level.open();
  const setup = database.begin();
  for (const key of ['x', 'y', 'z']) setup.write(key, 0);
  setup.commit();
  database.setPartitioned?.(isPartitioned);
  const transactions: Transaction[] = [];
  const reads: unknown[][] = [[], []];
  const next = [0, 0];
  for (const by of turns) {
    const [call, key] = scripts[by][next[by]++].split(' ');
    const transaction = transactions[by];
    if (call === 'begin') transactions[by] = database.begin();
    else if (call === 'read') reads[by].push(transaction.read(key));
    else if (call === 'scan') reads[by].push(transaction.scan('a', '~').reduce((sum, [, n]) => sum + Number(n), 0));
    else if (call === 'write') transaction.write(key, by + 1);
    else if (call === 'abort') transaction.abort();
    else if (!transaction.commit()) return undefined;
  }
  database.setPartitioned?.(false);
  return { reads, final: database.begin() };
}

/** `sometimes`: only in one of its two forms. A replicated database runs with and without a partition. */
export function allows(level: Level, { forms, occurred }: Anomaly): 'yes' | 'sometimes' | 'no' {
  const partitions = level.open().setPartitioned ? [false, true] : [false];
  const found = forms.filter((form) => {
    const scripts = form.map((calls) => ['begin', ...calls.split(', ')]);
    return interleavings(scripts[0].length, scripts[1].length).some((turns) =>
      partitions.some((isPartitioned) => {
        const observed = observe(level, scripts, turns, isPartitioned);
        return observed && occurred(observed);
      }),
    );
  });
  return found.length === forms.length ? 'yes' : found.length > 0 ? 'sometimes' : 'no';
}
