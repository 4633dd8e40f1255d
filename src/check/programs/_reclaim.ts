/**
 * Programs for registers that reuse copies of a value: a copy must not be reused while a reader can reach it, and a
 * crashed reader must not block writers more than the descriptor says. Shared piece.
 */
import type { RegisterSpec } from '../../contract.ts';
import { footprint } from '../../kernel/set-up.ts';
import { register } from '../linearizable/models/register.ts';
import type { Draft, Judged, PlanPrograms } from '../plan.ts';
import type { Call, Program } from '../program.ts';
import { PLAIN, type Setting, settingsOf, structure } from './_settings.ts';

type Subject = Parameters<PlanPrograms<RegisterSpec>>[0];

/** A thread's operations in order: W writes, R reads, followed by the `self` that it uses. */
type Acts = readonly `${'W' | 'R'}${number}`[];

/** Enough to detect torn reads. */
const VALUE_WORDS = 2;

/** @param stride - initial counter values are multiples of it. */
export function reclamation(subject: Subject, stride: number): Draft[] {
  const { spec } = subject;
  if (spec.values !== 'whole') return [];
  const round = spec.copies(2);
  const half = Math.ceil(round / 2);
  const isBlocking = spec.progress === 'blocking';
  const alive: Judged = {
    tier: 'quick',
    ...(isBlocking ? { spurious: true } : { lockFree: true }),
  };
  const mortal: Judged = isBlocking ? alive : { ...alive, crashes: 1 };
  return [
    ...settingsOf(spec, stride).flatMap((setting) => [
      // The first write repeats the initial value: an equal value must not make a new copy look unchanged.
      planned(subject, setting, mortal, [times(round, 'W0'), ['R1', 'R1']], 0),
      planned(subject, setting, mortal, [['R0', 'W0'], times(Math.max(1, round - 1), 'W1')]),
      ...throughTheDead(subject, setting),
    ]),
    planned(subject, PLAIN, { ...alive, tier: 'full' }, [times(half, 'W0'), times(half, 'W1'), ['R2']]),
    writerSleeps(subject, alive),
    withoutPadding(subject, alive, half),
  ];
}

/** A reader may crash at any step; this many writes must still succeed. */
function throughTheDead(subject: Subject, setting: Setting): Draft[] {
  const { copies, writersWaitFor } = subject.spec;
  if (writersWaitFor === 'readers') return [];
  const writes = writersWaitFor === 'place' ? copies(2) - 1 : copies(2) + 1;
  const way: Judged = { tier: 'quick', demands: 'exhaustive', crashes: 1, lockFree: true, claimedBy: 'writersWaitFor' };
  return [named('the reader may crash', planned(subject, setting, way, [['R0'], times(writes, 'W1')]), { 1: 0 })];
}

/**
 * A writer that has found a free copy is delayed while another writer uses that copy, a reader starts to read it, and
 * it is replaced. The first thread's operations ensure that both writers choose from the same copies, if copies are
 * shared at all.
 */
function writerSleeps(subject: Subject, way: Judged): Draft {
  const threads: Acts[] = [['R3', 'W0'], ['W0'], ['W1'], ['R2'], ['W1']];
  return named('a writer is delayed', planned(subject, PLAIN, way, threads), { 1: 0, 2: 0, 3: 0, 4: 2 });
}

/** A value length for which copies have no padding. */
function withoutPadding(subject: Subject, way: Judged, writes: number): Draft {
  const { spec } = subject;
  const wordsFor = (valueWords: number) => footprint(spec, { threads: 2, valueWords });
  let valueWords = VALUE_WORDS;
  while (wordsFor(valueWords + 1) === wordsFor(valueWords)) valueWords++;
  const threads: Acts[] = [['R0', 'W0'], times(writes, 'W1')];
  return named(`${valueWords} words`, planned(subject, PLAIN, way, threads, 1, valueWords));
}

function times(count: number, what: Acts[number]): Acts {
  return Array.from({ length: count }, () => what);
}

function named(note: string, { program, ...rest }: Draft, startsAfter?: Program['startsAfter']): Draft {
  return { ...rest, program: { ...program, ...(startsAfter && { startsAfter }), name: `${program.name}, ${note}` } };
}

/** @param firstValue - the first written value; further ones count up, thread by thread. */
function planned(
  { spec }: Subject,
  setting: Setting,
  way: Judged,
  threads: readonly Acts[],
  firstValue = 1,
  valueWords = VALUE_WORDS,
): Draft {
  let value = firstValue;
  const calls = threads.map((acts) =>
    acts.map((act): Call => {
      const self = Number(act.slice(1));
      return act[0] === 'W'
        ? { name: 'write', args: [value++, valueWords, self] }
        : { name: 'read', args: [valueWords, self] };
    }),
  );
  const room = { threads: 1 + Math.max(...threads.flat().map((act) => Number(act.slice(1)))), valueWords };
  return {
    program: {
      name: `reused copies: ${threads.map((acts) => acts.map(([what]) => what).join('')).join(' + ')}${setting.note}`,
      regions: { words: structure(spec, setting, room) },
      privateWords: valueWords,
      threads: calls,
      model: register(),
    },
    ...way,
  };
}
