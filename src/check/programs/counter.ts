/** Programs for counters: no addition is lost, and reads are as consistent as the descriptor says. */
import type { CounterSpec } from '../../contract.ts';
import { counter } from '../linearizable/models/counter.ts';
import type { Core, Draft, PlanPrograms } from '../plan.ts';
import type { Call } from '../program.ts';
import { PLAIN, type Setting, settingsOf, sharedWords, structure } from './_settings.ts';

type Subject = Parameters<typeof plan>[0];
type Tier = Draft['tier'];

/** Different amounts, so that a wrong sum identifies the lost addition. */
const AMOUNTS: readonly number[] = Array.from({ length: 12 }, (_, i) => 2 ** i);

const plan: PlanPrograms<CounterSpec> = (subject) => {
  const { spec } = subject;
  const settings = settingsOf(spec, 1);
  return [
    ...settings.map((setting) => additions(subject, [2, 2], 'quick', setting)),
    additions(subject, [1, 1, 1], 'quick'),
    pastHalfAWord(subject),
    ...(spec.cells === 'one' ? [] : [farApart(subject)]),
    ...(spec.cells === 'several' ? [inOneCell(subject)] : []),
    additions(subject, [2, 2, 1], 'full'),
    { ...additions(subject, [3, 3, 3, 3], 'full'), demands: 'sampled' },
    // Per-thread cells may be written plainly, and must not be read before the threads have synchronized.
    ...(spec.updates !== 'none' && spec.cells !== 'per-thread' ? [readMeanwhile(subject)] : []),
  ];
};

export default plan;

/** Threads add, and another thread reads the sum after all have finished. Without counting, threads only add. */
function additions(subject: Subject, times: readonly number[], tier: Tier, setting = PLAIN): Draft {
  return counted(subject, addersOf(times), tier, setting, `${times.join(' + ')} additions`);
}

function counted(subject: Subject, adders: Call[][], tier: Tier, setting: Setting, name: string): Draft {
  if (subject.spec.updates === 'none') return planned(subject, setting, tier, { name, threads: adders });
  const sum = adders.flat().reduce((total, { args: [amount] }) => total + amount, 0);
  const expected = (countAtFirst(subject.spec, setting) + sum) | 0;
  return planned(subject, setting, tier, {
    name: `${name}, then read`,
    threads: [
      ...adders.map((calls) => [...calls, { name: 'finish', args: [] }]),
      [{ name: 'readWhenFinished', args: [adders.length] }],
    ],
    finally: (read) =>
      read('data', 1) === expected ? null : `The reader found ${read('data', 1)}, but the count was ${expected}.`,
  });
}

/** The count passes 2¹⁶, where a count in half a word would carry. */
function pastHalfAWord(subject: Subject): Draft {
  const threads = addersOf([2, 1]);
  threads[0][0] = { name: 'add', args: [2 ** 16 - 2, 0] };
  return counted(subject, threads, 'quick', PLAIN, '2 + 1 additions, past 2¹⁶');
}

/** Cells at the maximum distance, to detect accesses past the end. */
function farApart(subject: Subject): Draft {
  const made = additions(subject, [1, 1], 'quick');
  const { regions, name } = made.program;
  for (const { word, max } of Object.values(subject.spec.tunables ?? {})) regions.words.initial[word] = max;
  return { ...made, program: { ...made.program, name: `${name}, cells far apart` } };
}

/** Threads that share a cell. */
function inOneCell(subject: Subject): Draft {
  const { program, ...rest } = additions(subject, [1, 1], 'quick');
  const threads = program.threads.map((calls) =>
    calls.map(({ name, args }) => (name === 'add' ? { name, args: [args[0], 0] } : { name, args })),
  );
  return { ...rest, program: { ...program, threads, name: `${program.name}, in one cell` } };
}

/** A third thread reads twice while two add. Any thread may crash if the counter is not blocking. */
function readMeanwhile(subject: Subject): Draft {
  const { reads, progress } = subject.spec;
  const readCall: Call = { name: 'read', args: [] };
  const made = planned(subject, PLAIN, 'quick', {
    name: '1 + 1 additions, with two concurrent reads',
    threads: [...addersOf([1, 1]), [readCall, readCall]],
    ...(reads === 'linearizable' ? { model: counter(countAtFirst(subject.spec, PLAIN)) } : {}),
  });
  return progress === 'blocking' ? made : { ...made, crashes: 1, lockFree: true };
}

function addersOf(times: readonly number[]): Call[][] {
  let nth = 0;
  return times.map((count, self) =>
    Array.from({ length: count }, () => ({ name: 'add', args: [AMOUNTS[nth++], self] })),
  );
}

/** Free-running words are the count or parts of it. */
function countAtFirst({ freeRunning }: CounterSpec, { start }: Setting): number {
  return Math.imul(freeRunning.length, start);
}

function planned({ spec }: Subject, setting: Setting, tier: Tier, program: Core): Draft {
  const threads = program.threads.length;
  const words = structure(spec, setting, { threads });
  return {
    program: {
      regions: { words, data: sharedWords(2, 'FINISHED', 'FOUND') },
      ...program,
      name: `${program.name}${setting.note}`,
    },
    tier,
    ...(spec.updates === 'lossy' && {
      expects: ['race', 'not-linearizable', 'wrong-at-the-end'],
      claimedBy: 'updates',
    }),
    ...(spec.progress === 'blocking' ? { spurious: true } : {}),
  };
}
