/** Programs for registers: a read returns the value of a single write, and reads and writes are linearizable. */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { RegisterSpec } from '../../contract.ts';
import type { Model } from '../linearizable/model.ts';
import { always } from '../linearizable/models/always.ts';
import { register } from '../linearizable/models/register.ts';
import { type Draft, type Judged, type PlanPrograms, QUICK } from '../plan.ts';
import type { Call, Program } from '../program.ts';
import { reclamation } from './_reclaim.ts';
import { PLAIN, pastHalfAWord, type Setting, settingsOf, structure } from './_settings.ts';

type Subject = Parameters<typeof plan>[0];

/** Enough to detect torn reads. */
const VALUE_WORDS = 2;
/** One more word than a full line, and exactly two lines. */
const LONG_VALUES_WORDS = [LINE_WORDS + 1, 2 * LINE_WORDS] as const;

/** Sequence numbers are even while there is no writer. */
const STRIDE = 2;

/** What each thread does: W writes, R reads. */
type Acts = readonly ('W' | 'R')[];

const plan: PlanPrograms<RegisterSpec> = (subject) => {
  const { spec } = subject;
  const settings = settingsOf(spec, STRIDE);
  const meeting = (acts: string, tier: Judged['tier'], demands: Judged['demands'] = 'exhaustive', setting = PLAIN) =>
    together(subject, setting, { tier, demands }, acts.split(' ').map(actsOf));
  if (spec.values === 'torn') return [meeting('WW RR', 'quick'), meeting('WR WR', 'quick'), meeting('W W R', 'quick')];
  return [
    ...settings.flatMap((setting) => [
      meeting('WW RR', 'quick', 'exhaustive', setting),
      meeting('WR WR', 'quick', 'exhaustive', setting),
    ]),
    meeting('W R R', 'quick'),
    pastHalfAWord(meeting('WW RR', 'quick'), [{ name: 'write', args: [0, VALUE_WORDS, 0] }]),
    meeting('W W R', 'quick', MOST_PREEMPTIONS),
    meeting('WW RR R', 'full', MOST_PREEMPTIONS),
    meeting('WR WR RR', 'full', MOST_PREEMPTIONS),
    meeting('WRW RWR WRR RRR', 'full', 'sampled'),
    ...(spec.readersMeetWriter === 'go-on' ? settings.map((setting) => readersOfTheDead(subject, setting)) : []),
    ...LONG_VALUES_WORDS.map((valueWords) => lastAlone(subject, valueWords)),
    ...reclamation(subject, STRIDE),
  ];
};

export default plan;

/** For programs of three threads with too many states to explore them all. */
const MOST_PREEMPTIONS = 3;

function actsOf(letters: string): Acts {
  return [...letters] as ('W' | 'R')[];
}

function together(subject: Subject, setting: Setting, judged: Judged, threads: readonly Acts[]): Draft {
  return planned(subject, setting, judged, {
    name: threads.map((acts) => acts.join('')).join(' + '),
    threads: callsOf(threads),
    model: modelOf(subject.spec),
  });
}

/** A writer may crash at any step; later reads must still finish. */
function readersOfTheDead(subject: Subject, setting: Setting): Draft {
  const made = planned(subject, setting, QUICK, {
    name: 'WW, then RR, either may crash',
    threads: callsOf([actsOf('WW'), actsOf('RR')]),
    startsAfter: { 1: 0 },
    model: modelOf(subject.spec),
  });
  return { ...made, crashes: 1, lockFree: true, claimedBy: 'readersMeetWriter' };
}

/**
 * Many operations by the thread with the highest number in a full line, without concurrency and with a long value:
 * detects accesses outside the structure.
 */
function lastAlone(subject: Subject, valueWords: number): Draft {
  const args = [1, LINE_WORDS + 2, valueWords, LINE_WORDS - 1];
  const program = {
    name: `the last of ${LINE_WORDS} threads, ${valueWords} words`,
    threads: [[{ name: 'writeAndReadAlone', args }]],
    model: always(1),
  };
  const room = { threads: LINE_WORDS, valueWords };
  return planned(subject, PLAIN, QUICK, program, room);
}

function callsOf(threads: readonly Acts[]): Call[][] {
  let value = 1;
  return threads.map((acts, self) =>
    acts.map((act) =>
      act === 'W' ? { name: 'write', args: [value++, VALUE_WORDS, self] } : { name: 'read', args: [VALUE_WORDS, self] },
    ),
  );
}

/** One shared value, or one per thread if the register is not shared. */
function modelOf({ values }: RegisterSpec): Model {
  if (values !== 'none') return register() as Model;
  return { ...(register() as Model), partition: ({ args }) => String(args.at(-1)) };
}

function planned(
  { spec }: Subject,
  setting: Setting,
  judged: Judged,
  program: Pick<Program, 'name' | 'threads' | 'model'> & Partial<Program>,
  room = { threads: program.threads.length, valueWords: VALUE_WORDS },
): Draft {
  return {
    program: {
      regions: { words: structure(spec, setting, room) },
      privateWords: room.valueWords,
      ...program,
      name: `${program.name}${setting.note}`,
    },
    ...judged,
    ...(spec.values === 'torn' && { expects: ['not-linearizable'], claimedBy: 'values' }),
    ...(spec.progress === 'blocking' ? { spurious: true } : { crashes: 1, lockFree: true }),
  };
}
