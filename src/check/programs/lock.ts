/**
 * Programs for locks: mutual exclusion with every way to acquire the lock, detection of misuse, and recovery after the
 * holder crashes.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { LockSpec } from '../../contract.ts';
import { always } from '../linearizable/models/always.ts';
import { countedSection } from '../linearizable/models/counted-section.ts';
import { type Core, type Draft, FULL, type Judged, type PlanPrograms, QUICK, SAMPLED } from '../plan.ts';
import type { Call, Program } from '../program.ts';
import { diagnoseLock } from './_diagnoses.ts';
import { PLAIN, pastHalfAWord, type Setting, settingsOf, sharedWords, structure } from './_settings.ts';
import { oneDeath } from './models/one-death.ts';

type Subject = Parameters<typeof plan>[0];

/** The drivers' results that are not counts. */
const RESULTS: Readonly<Record<number, string>> = {
  [-1]: '"not acquired"',
  [-2]: '"unlock failed"',
  [-3]: '"misuse or a crash not detected"',
  [-4]: '"crash still reported after the repair"',
};

const plan: PlanPrograms<LockSpec> = (subject) => {
  const { spec } = subject;
  if (spec.sharedBy === 1)
    return [
      sections(subject, [1, 1], PLAIN, {
        ...QUICK,
        expects: ['race', 'not-linearizable', 'wrong-at-the-end'],
        claimedBy: 'sharedBy',
      }),
    ];
  const settings = settingsOf(spec, 1);
  return [
    ...settings.map((setting) => sections(subject, [2, 2], setting, QUICK)),
    sections(subject, [1, 1, 1], PLAIN, QUICK),
    pastHalfAWord(sections(subject, [2, 2], PLAIN, QUICK), [section(0)]),
    ...settings.map((setting) => sections(subject, [2, 2, 2], setting, FULL)),
    sections(subject, [3, 3, 3, 3], PLAIN, SAMPLED),
    sectionsOfTheLast(subject),
    ...(spec.tryLock ? settings.flatMap((setting) => tries(subject, setting)) : []),
    ...(spec.lockFor ? settings.flatMap((setting) => timeouts(subject, setting)) : []),
    ...(spec.setNode ? [...settings, ...tunedPastTheWrap(spec)].flatMap((setting) => places(subject, setting)) : []),
    ...(spec.detects === 'nothing' ? [] : misuse(subject)),
    ...(spec.abandon
      ? settings.flatMap((setting) => [...crashes(subject, setting), ...crashReports(subject, setting)])
      : []),
  ];
};

export default plan;

/** Counters that start below 0, combined with tunables above their minimum. */
function tunedPastTheWrap({ freeRunning, tunables = {} }: LockSpec): Setting[] {
  if (freeRunning.length === 0 || Object.keys(tunables).length === 0) return [];
  return [{ note: ', tunables + 1, past 2³²', start: -2, aboveMin: 1 }];
}

const section = (self: number): Call => ({ name: 'section', args: [self] });
const sectionNeverLeft = (self: number): Call => ({ name: 'sectionNeverLeft', args: [self] });
const times = (count: number, call: Call): Call[] => Array.from({ length: count }, () => call);

/** Thread `self` enters `counts[self]` times. */
function sections(subject: Subject, counts: readonly number[], setting: Setting, judged: Judged): Draft {
  const threads = counts.map((count, self) => times(count, section(self)));
  return counted(subject, setting, judged, { name: `${counts.join(' + ')} sections`, threads });
}

/**
 * Many sections by the thread with the highest number in a full line, without concurrency: detects accesses outside the
 * structure.
 */
function sectionsOfTheLast(subject: Subject): Draft {
  const threads = [[{ name: 'sectionsAlone', args: [2 * LINE_WORDS + 2, LINE_WORDS - 1] }]];
  const name = `sections of the last of ${LINE_WORDS} threads`;
  return locked(subject, PLAIN, QUICK, { name, threads, model: always(0) }, { room: LINE_WORDS });
}

/** A failed tryLock returns, even if the holder never unlocks. */
function tries(subject: Subject, setting: Setting): Draft[] {
  const attempt = (self: number): Call => ({ name: 'trySection', args: [self] });
  const program = (threads: Call[][], judged: Judged, more: Partial<Program> = {}): Draft =>
    counted(subject, setting, judged, { name: nameOf(threads), driver: 'lock-try', threads, ...more });
  return [
    program([[attempt(0), attempt(0)], [attempt(1)]], QUICK),
    program([[section(0)], [attempt(1), attempt(1)]], QUICK),
    // In a queue lock, the node may still be linked to its successor.
    program(
      [
        [section(0), attempt(0)],
        [section(1), section(1)],
      ],
      QUICK,
    ),
    program([[sectionNeverLeft(0)], [attempt(1)]], QUICK, ANY_REFUSAL),
    program([[section(0), section(0)], [attempt(1), section(1)], [attempt(2)]], FULL),
  ];
}

/** For programs in which a section never ends. */
const ANY_REFUSAL = { model: countedSection({ refusals: 'any-time' }) };

/** A thread gives up after a timeout and may try again. The second timeout is longer than one sleep (timed-park.ts). */
function timeouts(subject: Subject, setting: Setting): Draft[] {
  const within = (self: number, timeoutUs: number): Call => ({ name: 'sectionFor', args: [timeoutUs, self] });
  const program = (threads: Call[][], judged: Judged, more: Partial<Program> = {}): Draft =>
    counted(subject, setting, judged, { name: nameOf(threads), driver: 'lock-for', threads, ...more });
  return [
    program([[section(0)], [within(1, 1), within(1, 2_000_000)]], QUICK),
    program([[section(0)], [within(1, 1), within(1, 0)]], QUICK),
    program([[sectionNeverLeft(0)], [within(1, 1), within(1, 1)]], QUICK, ANY_REFUSAL),
    // The thread that gives up has the lower number.
    program([[within(0, 1), section(0)], [section(1)]], QUICK),
    program([[within(0, 1), section(0)], [section(1)], [section(2)]], FULL),
    program(
      [
        [section(0), section(0)],
        [within(1, 1), section(1)],
      ],
      FULL,
    ),
    program([[section(0)], [within(1, 0)], [within(2, 1), section(2)]], FULL),
    program([[section(0)], [within(1, 1), section(1)], [within(2, 1), section(2)]], FULL),
  ];
}

/** Threads on one node and on two. By default, `init` assigns half of the threads to each of two nodes. */
function places(subject: Subject, setting: Setting): Draft[] {
  const program = (nodes: number[], count: number, judged: Judged): Draft => {
    const threads = nodes.map((_, self) => times(count, section(self)));
    const name = `${threads.map(({ length }) => length).join(' + ')} sections on nodes ${nodes.join(', ')}`;
    return counted(subject, setting, judged, { name, threads }, { nodes });
  };
  return [
    program([0, 0], 2, QUICK),
    program([1, 1, 0], 1, QUICK),
    program([0, 0, 0], 1, FULL),
    program([0, 0, 1], 2, FULL),
  ];
}

/**
 * Misuse is detected and has no effect. If only misuse of a free lock is detected, the other threads start afterwards.
 */
function misuse(subject: Subject): Draft[] {
  const unlocked = (self: number): Call => ({ name: 'sectionUnlockedTooOften', args: [self] });
  const lockedTwice = (self: number): Call => ({ name: 'sectionLockedTwice', args: [self] });
  if (subject.spec.detects === 'owner') {
    const threads = [
      [lockedTwice(0), section(0)],
      [unlocked(1), lockedTwice(1)],
    ];
    const lockedTwiceProgram = counted(subject, PLAIN, QUICK, { name: 'locked twice, unlocked by another', threads });
    return subject.spec.tryLock ? [lockedTwiceProgram, triedByTheHolder(subject)] : [lockedTwiceProgram];
  }
  const threads = [[unlocked(0)], [section(1)], [section(2)]];
  const startsAfter = { 1: 0, 2: 0 };
  return [counted(subject, PLAIN, QUICK, { name: 'unlocked while free, then sections', threads, startsAfter })];
}

/** A failed tryLock by the holder leaves the queue intact. */
function triedByTheHolder(subject: Subject): Draft {
  const threads = [[{ name: 'sectionTriedTwice', args: [0] }], [section(1)]];
  return counted(subject, PLAIN, QUICK, { name: 'tryLock by the holder', driver: 'lock-try', threads });
}

/**
 * A thread crashes at any step and another one reports it; the next holder is informed. In the last program no thread
 * crashes.
 */
function crashes(subject: Subject, setting: Setting): Draft[] {
  const after = (self: number): Call => ({ name: 'sectionAfterDeath', args: [self] });
  const program = (counts: number[], judged: Judged): Draft => {
    const workers = counts.map((count, self) => times(count, after(self)));
    const reporters = counts.map((_, dead): Call[] => [{ name: 'bury', args: [dead] }]);
    const made = locked(subject, setting, judged, {
      name: `${counts.join(' + ')} sections, abandon for each thread after it ends or crashes`,
      driver: 'lock-death',
      threads: [...workers, ...reporters],
      startsAfter: Object.fromEntries(counts.map((_, self) => [counts.length + self, self])),
      model: always(0, 1),
    });
    return { ...made, crashes: 1 };
  };
  const alive = [
    [after(0), after(0)],
    [after(1), after(1)],
  ];
  return [
    program([1, 1], QUICK),
    program([2, 2], FULL),
    program([1, 1, 1], FULL),
    buriedAlive(subject, setting),
    locked(subject, setting, QUICK, {
      name: '2 + 2 sections that check for a crashed owner',
      driver: 'lock-death',
      threads: alive,
      model: always(0),
    }),
  ];
}

/** `abandon` for threads that ended normally: no holder may be told that an owner crashed. */
function buriedAlive(subject: Subject, setting: Setting): Draft {
  const after = (self: number): Call => ({ name: 'sectionAfterDeath', args: [self] });
  return locked(subject, setting, QUICK, {
    name: '1 + 1 sections, abandon for each thread after it ends',
    driver: 'lock-death',
    threads: [[after(0)], [after(1)], [{ name: 'bury', args: [0] }, after(2)]],
    startsAfter: { 2: 0 },
    model: always(0),
  });
}

/**
 * The last thread has crashed in its critical section. Two others may report it at the same time; only one report takes
 * effect.
 */
function crashReports(subject: Subject, setting: Setting): Draft[] {
  const after = (self: number): Call => ({ name: 'sectionAfterDeath', args: [self] });
  const bury = (dead: number): Call => ({ name: 'bury', args: [dead] });
  const program = (others: Call[][]): Draft => {
    const dead = others.length;
    return locked(subject, setting, QUICK, {
      name: `${nameOf(others)}, after a holder has crashed`,
      driver: 'lock-death',
      threads: [...others, [{ name: 'dieInside', args: [dead] }]],
      startsAfter: Object.fromEntries(others.map((_, self) => [self, dead])),
      model: oneDeath,
    });
  };
  return [
    program([
      [bury(2), after(0)],
      [bury(2), after(1)],
    ]),
    program([[bury(3)], [bury(3)], [after(2)]]),
  ];
}

/** "section, section | sectionFor 1": what the threads call, without their numbers. */
function nameOf(threads: readonly (readonly Call[])[]): string {
  return threads
    .map((calls) => calls.map(({ name, args }) => [name, ...args.slice(0, -1)].join(' ')).join(', '))
    .join(' | ');
}

/** A program whose sections increment a counter and return its previous value. */
function counted(subject: Subject, setting: Setting, judged: Judged, program: Core, place: Place = {}): Draft {
  const model = countedSection({ refusals: 'when-overlapped' });
  return locked(subject, setting, judged, { model, ...program }, place);
}

interface Place {
  /** The threads' NUMA nodes, for NUMA-aware locks. Default: as assigned by `init`. */
  readonly nodes?: readonly number[];
  /** The number of threads that the structure supports. Default: those of the program. */
  readonly room?: number;
}

function locked(
  { spec }: Subject,
  setting: Setting,
  judged: Judged,
  program: Core,
  { nodes = [], room = program.threads.length }: Place = {},
): Draft {
  const words = structure(spec, setting, { threads: room }, (words) => {
    for (const [self, node] of nodes.entries()) spec.setNode?.(words, self, node);
  });
  return {
    program: {
      regions: {
        words,
        data: sharedWords(2, 'SECTIONS'),
      },
      protects: 'data',
      diagnose: diagnoseLock,
      resultText: (_, result) => RESULTS[result] ?? String(result),
      ...program,
      name: `${program.name}${setting.note}`,
    },
    ...judged,
  };
}
