/** Programs for maps: each key behaves like a register that may be empty, and the capacity is respected. */
import type { MapSpec } from '../../contract.ts';
import { type Draft, FULL, type Judged, type PlanPrograms, QUICK, SAMPLED } from '../plan.ts';
import type { Call } from '../program.ts';
import { PLAIN, pastHalfAWord, type Setting, settingsOf, structure } from './_settings.ts';
import { map } from './models/map.ts';

type Subject = Parameters<typeof plan>[0];
/**
 * Three keys that hash to the last slot of the smallest table: the second goes to the first slot, and the third does
 * not fit.
 */
type Rival = 'A' | 'B' | 'C';

/** A call without the thread's number. */
interface Wish {
  readonly name: string;
  readonly key: Rival;
  readonly value?: number;
}

/** Makes a program from each thread's calls. */
type Make = (setting: Setting, judged: Judged, ...made: readonly (readonly Wish[])[]) => Draft;

const CAPACITY = 2;

/** Free-running counters start at a multiple of this, which means "free and unlocked". */
const STRIDE = 4;

/** Candidate keys: numbers that do not occur in other words of a small table. */
const CANDIDATES: readonly number[] = Array.from({ length: 32 }, (_, nth) => 1001 + nth);

const get = (key: Rival): Wish => ({ name: 'get', key });
const put = (key: Rival, value: number): Wish => ({ name: 'put', key, value });
const remove = (key: Rival): Wish => ({ name: 'remove', key });

const plan: PlanPrograms<MapSpec> = (subject) => {
  const { spec } = subject;
  const keys = rivals(spec);
  const make: Make = (setting, judged, ...made) => planned(subject, keys, setting, judged, made);
  return [
    ...settingsOf(spec, STRIDE).flatMap((setting) => [
      // One key: a reader sees the latest value or its removal.
      make(setting, QUICK, [put('A', 1), put('A', 2)], [get('A'), get('A')]),
      make(setting, QUICK, [put('A', 1), remove('A'), put('A', 2)], [get('A'), get('A')]),
      // Concurrent writes are linearizable.
      make(setting, QUICK, [put('A', 1), get('A')], [put('A', 2), get('A')]),
      make(setting, QUICK, [put('A', 1), remove('A')], [put('A', 2), remove('A')]),
      // Keys with the same slot; the second one wraps around to the start of the table.
      make(setting, QUICK, [put('A', 1), get('B')], [put('B', 2), get('A')]),
      make(setting, QUICK, [put('A', 1), put('B', 2)], [get('B'), get('A')]),
      make(setting, QUICK, [put('A', 1), remove('A'), put('B', 2)], [remove('B'), get('B')]),
    ]),
    pastHalfAWord(make(PLAIN, QUICK, [put('A', 1), remove('A'), put('A', 2)], [get('A'), get('A')]), [
      { name: 'put', args: [keys.A, 1, 0] },
      { name: 'remove', args: [keys.A, 0] },
    ]),
    // The third key does not fit; a removed key keeps its slot.
    make(PLAIN, QUICK, [
      put('A', 1),
      put('B', 2),
      put('C', 3),
      get('C'),
      remove('C'),
      remove('A'),
      put('C', 4),
      put('A', 5),
    ]),
    make(PLAIN, QUICK, [put('A', 1), put('B', 2)], [put('C', 3), get('C')]),
    make(PLAIN, QUICK, [put('A', 1)], [put('B', 2)], [get('B'), get('A')]),
    ...(spec.reads === 'wait-free' ? besideTheDead(make) : []),
    make(PLAIN, FULL, [put('A', 1), remove('A'), put('A', 2), remove('A')], [get('A'), get('A')]),
    make(PLAIN, FULL, [put('A', 1), remove('A')], [put('A', 2)], [get('A')]),
    make(PLAIN, FULL, [put('A', 1)], [put('A', 2)], [get('A'), get('A')]),
    make(PLAIN, FULL, [put('A', 1), put('A', 2)], [remove('A'), put('A', 3)], [get('A')]),
    make(PLAIN, FULL, [put('A', 1)], [put('B', 2)], [put('C', 3)]),
    make(PLAIN, FULL, [put('A', 1), remove('A')], [put('B', 2), get('A')], [get('B')]),
    make(
      PLAIN,
      SAMPLED,
      [put('A', 1), put('B', 2), remove('A'), put('A', 3)],
      [put('B', 4), remove('B'), put('A', 5), get('C')],
      [get('A'), put('C', 6), get('B'), remove('A')],
      [get('A'), get('B'), get('A'), get('B')],
    ),
  ];
};

export default plan;

function rivals(spec: MapSpec): Readonly<Record<Rival, number>> {
  const slots = CANDIDATES.map((key) => {
    const { initial: words } = structure(spec, PLAIN, { capacitySlots: CAPACITY, threads: 1 });
    spec.put(words, 0, key, 0);
    return words.indexOf(key);
  });
  const last = Math.max(...slots);
  const [A, B, C] = CANDIDATES.filter((_, nth) => slots[nth] === last);
  return { A, B, C };
}

/** One thread writes, and any thread may crash at any step: reads and removals must still finish. */
function besideTheDead(make: Make): Draft[] {
  const writes = [put('A', 1), put('A', 2), remove('A'), put('A', 3)];
  return [
    make(PLAIN, QUICK, writes, [get('A'), get('A')]),
    make(PLAIN, QUICK, writes, [remove('A'), get('A')]),
    make(PLAIN, FULL, writes, [get('A')], [get('A'), remove('A')]),
  ].map((made): Draft => ({ ...made, crashes: 1, lockFree: true, claimedBy: 'reads' }));
}

function planned(
  { spec }: Subject,
  keys: Readonly<Record<Rival, number>>,
  setting: Setting,
  judged: Judged,
  made: readonly (readonly Wish[])[],
): Draft {
  const threads = made.map((wishes, self) =>
    wishes.map(({ name, key, value }): Call => {
      return { name, args: [keys[key], ...(value === undefined ? [] : [value]), self] };
    }),
  );
  const puts = made.flat().filter(({ name }) => name === 'put');
  const hasRoom = new Set(puts.map(({ key }) => key)).size <= CAPACITY; // then "full" is never correct
  return {
    program: {
      name: `${made.map((wishes) => wishes.map(textOf).join(' ')).join(' | ')}${setting.note}`,
      regions: { words: structure(spec, setting, { capacitySlots: CAPACITY, threads: threads.length }) },
      privateWords: 1,
      threads,
      model: map({ capacity: CAPACITY, refusals: hasRoom || spec.refusals === 'exact' ? 'exact' : 'when-overlapped' }),
    },
    ...judged,
    ...(spec.reads === 'blocking' ? { spurious: true } : {}),
  };
}

/** `put A 1` */
function textOf({ name, key, value }: Wish): string {
  return [name, key, ...(value === undefined ? [] : [value])].join(' ');
}
