/** Explains a replayed run of a user's module that has failed. */

import { listed } from '../../io/counted.ts';
import { type Reason, reason } from '../../io/reason.ts';
import type { Failure } from '../explore/exploration.ts';
import { OP } from '../explore/thread-code.ts';
import type { Replayed } from './check.ts';
import { eventOf, HANGS, IDLE, LAST_TASK, type Step, TIMES_OUT, type Watched } from './history.ts';
import { isDone, type Thread, type Wait } from './machine.ts';
import { type Evidence, missedNotify } from './missed-notify.ts';
import type { ModuleProgram } from './module-program.ts';
import { DATA_BUFFER } from './programs/program.ts';
import { placeText, type Row, TraceSteps, writes } from './trace-steps.ts';

type Diagnosis = Pick<Failure, 'kind' | 'sentence' | 'publicSentence' | 'culprits' | 'hint' | 'isInAfter'>;

/** If threads only time out and retry, this many steps are shown after the last write. */
const SHOWN_RETRIES = 12;

const VALIDATED_READS =
  'If the code validates this read and discards a torn value, as a seqlock does, add --no-races (races: false in check()).';

export function counterexample(replayed: Replayed, program: ModuleProgram, schedule: string): Failure {
  const { log } = replayed;
  const trace = new TraceSteps(replayed, program.scenario.isProcess ?? false);
  const diagnosis = diagnose(replayed, trace, program);
  const { rows } = trace;
  const shown = rows.slice(0, shownRows(replayed, rows));
  const spins = trace.lanes.map(({ next }) => (next?.kind === 'spin' ? next : undefined));
  const awaiting = trace.lanes.filter((thread) => isAwaiting(thread, replayed));
  const lastShown = (index: number): number =>
    shown.findLastIndex(({ thread, place }) => thread === rows[index].thread && place === rows[index].place);
  return {
    ...diagnosis,
    culprits: diagnosis.culprits.map((index) => (index < shown.length ? index : lastShown(index))),
    steps: shown.map(({ step, ...row }) => row),
    ends: trace.lanes.map((thread) => endOf(thread, replayed, trace)),
    preemptions: log.filter(({ isPreemption }) => isPreemption).length,
    schedule,
    sources: trace.sourceLines(
      [...shown.map(({ step }) => step), ...spins, log.at(-1)?.step],
      awaiting.flatMap((thread) => trace.awaitsOf(thread)),
    ),
  };
}

/** Leaves out most of the timeouts and retries of threads that are stuck. */
function shownRows({ log, isOutOfTimeouts, isStuckInLibrary }: Replayed, rows: readonly Row[]): number {
  if (isStuckInLibrary) {
    const ticking = new Set(log.slice(log.findLastIndex(({ step }) => step?.followsUserCode)).map(({ step }) => step));
    const lastActive = rows.findLastIndex((row) => !ticking.has(row.step));
    return rows.findIndex((row, at) => at > lastActive && isTimeout(row)) + 1 || rows.length;
  }
  if (!isOutOfTimeouts || rows.filter(isTimeout).length <= SHOWN_RETRIES) return rows.length;
  const lastChange = rows.findLastIndex(({ before, after, returned }) => before !== after || returned.length > 0);
  return lastChange + 1 + SHOWN_RETRIES;
}

function isTimeout({ text }: Row): boolean {
  return text === 'times out' || text === 'its timer fires';
}

function diagnose(replayed: Replayed, trace: TraceSteps, program: ModuleProgram): Diagnosis {
  const { log, machine, failure = '' } = replayed;
  const { thread, step } = log.at(-1)!;
  const lane = trace.laneOf(thread.id);
  const last = trace.rows.findLastIndex((row) => row.thread === lane);
  const culprits = last < 0 ? [] : [last];
  if (step?.kind === 'violation') return { kind: 'invariant', sentence: failure, culprits };
  const blocked = waitsBeforeTimeout(replayed, trace);
  if (blocked) {
    const deadlock = stuckInLibrary(blocked, replayed, trace);
    return {
      ...deadlock,
      sentence: `${deadlock.sentence} The call of thread ${lane} then throws ERR_CROSSCORE_TIMEOUT.`,
    };
  }
  if (step?.kind === 'fail') {
    const isAfter =
      thread.id === 0 && log.some((one) => one.step?.kind === 'idle' && one.response === eventOf(LAST_TASK, 0));
    const who = isAfter ? 'after()' : lane >= 0 ? `Thread ${lane}` : 'The main thread';
    const where = step.value === HANGS ? atAwaits(thread, trace) : at(step, trace);
    const { text, publicText } = reason`${who}${where} ${step.detail as Reason}`;
    return {
      kind: 'invariant',
      sentence: text.trim(),
      publicSentence: publicText,
      culprits,
      ...(isAfter && step.value !== HANGS && { isInAfter: true }),
    };
  }
  if (machine.memory.racesWith >= 0) return race(replayed, trace, program);
  if (machine.threads.every(isDone))
    return { kind: 'wrong-at-the-end', sentence: failure.replace('verify() throws ', ''), culprits: [] };
  const waits = machine.threads.flatMap((one) => machine.waitsOf(one));
  const hasOwnWait = waits.some(({ step }) => step.kind === 'wait' && step.followsUserCode);
  return replayed.isStuckInLibrary && !hasOwnWait
    ? stuckInLibrary(machine.timers(), replayed, trace)
    : stuck(replayed, trace);
}

/** The waits of a deadlock that the library's default timeout has ended with an uncaught error. */
function waitsBeforeTimeout({ log }: Replayed, trace: TraceSteps): readonly Wait[] | undefined {
  const { thread, step } = log.at(-1)!;
  if (step?.kind !== 'fail' || step.value !== TIMES_OUT) return undefined;
  const waits = log.findLast((one) => one.thread === thread && one.step?.kind === 'sleep')?.standstill ?? [];
  const isOwn = waits.some((one) => one.thread === thread && at(one.step, trace) === at(step, trace));
  return isOwn && waits.length > 1 ? waits : undefined;
}

/** Each thread that can still do something waits at a mutex or another object of crosscore. */
function stuckInLibrary(ticks: readonly Wait[], replayed: Replayed, trace: TraceSteps): Diagnosis {
  const waits = ticks.toSorted((a, b) => a.thread.id - b.thread.id);
  const calls = waits.map(({ thread, step }) => {
    const awaited = isAwaiting(thread, replayed) ? trace.awaitsOf(thread).at(0) : undefined;
    return `thread ${trace.laneOf(thread.id)} ${awaited ? `awaits at ${placeText(awaited)}` : `waits${at(step, trace)}`}`;
  });
  const culprits = waits.map(({ step }) => trace.rows.findLastIndex((row) => row.step === step));
  return { kind: 'deadlock', sentence: `A deadlock: ${listed(calls)}, and no other thread is left to run.`, culprits };
}

function at(step: Step | undefined, trace: TraceSteps): string {
  const place = trace.placeOf(step);
  return place ? ` at ${placeText(place)}` : '';
}

function isAwaiting(thread: Thread, { machine }: Replayed): boolean {
  const { last, next } = thread;
  return last?.kind === 'fail' ? last.value === HANGS : next?.kind === 'idle' && !machine.canRun(thread);
}

function atAwaits(thread: Thread, trace: TraceSteps): string {
  const places = trace.awaitsOf(thread);
  return places.length > 0 ? ` at ${listed(places.map(placeText))}` : '';
}

/** For a program whose top-level code has ended. */
function neverExits({ machine, log, isOutOfTimeouts }: Replayed, trace: TraceSteps): Diagnosis {
  const [main] = machine.threads;
  const { detail: referenced } = main.next!;
  const creations = log.filter(
    ({ step, response }) => step?.kind === 'create' && (referenced as number) & (1 << response),
  );
  const workers = creations.map(({ step, response }) => `thread ${trace.laneOf(response)} (started${at(step, trace)})`);
  const waits = machine.waitsOf(main).map(({ step }) => step);
  // A timer that repeats is set again by the checker's own code, which has no place.
  const firstLike = (timer: Step): Step | undefined =>
    timer.path().find(({ kind, operand }) => kind === 'timer' && operand === timer.operand);
  const timers = waits.filter(({ kind }) => kind === 'timer').map((step) => `a timer${at(firstLike(step), trace)}`);
  const causes = [workers, timers, ['a port with a listener']].find(({ length }) => length > 0)!;
  const verdict = isOutOfTimeouts
    ? `has not exited after ${machine.scenario.maxTimeouts!.toLocaleString('en')} timers`
    : 'never exits';
  const awaits = atAwaits(main, trace);
  const advice = awaits ? `Thread 0 still awaits${awaits}.` : 'End or unref() what the program no longer needs.';
  return {
    kind: 'invariant',
    sentence: `The program ${verdict}: it is kept alive by ${listed(causes)}. ${advice}`,
    culprits: [],
  };
}

function race({ log, machine: { memory } }: Replayed, trace: TraceSteps, program: ModuleProgram): Diagnosis {
  const { rows } = trace;
  const { cell } = log.at(-1)!.step!;
  const second = rows.at(-1);
  const isPlain = ({ op }: Row): boolean => op === OP.READ || op === OP.WRITE;
  const first = rows.findLast(
    (row) =>
      row.thread === trace.laneOf(memory.racesWith) &&
      row.op !== OP.NOTIFY &&
      [cell, ...memory.cells[cell].overlaps].includes(row.step.cell) &&
      (writes(row) || writes(second!)) &&
      (isPlain(row) || isPlain(second!)),
  );
  if (!first || !second) return { kind: 'race', sentence: `A data race on ${trace.nameOf(cell)}.`, culprits: [] };
  const access = (row: Row): string =>
    `the ${isPlain(row) ? 'plain' : 'atomic'} ${writes(row) ? 'write' : 'read'} of thread ${row.thread}${at(row.step, trace)}`;
  const culprits = [rows.indexOf(first), rows.length - 1];
  if (memory.cells[cell].buffer === DATA_BUFFER && program.race)
    return { kind: 'race', sentence: program.race(first.thread, second.thread), culprits };
  const sentence = `A data race on ${trace.nameOf(cell)}: no synchronization orders ${access(first)} and ${access(second)}.`;
  const hasRead = !writes(first) || !writes(second);
  return { kind: 'race', sentence, culprits, ...(hasRead && { hint: VALIDATED_READS }) };
}

function stuck(replayed: Replayed, trace: TraceSteps): Diagnosis {
  const { machine } = replayed;
  const { rows } = trace;
  const { memory } = machine;
  const waits = machine.threads
    .filter((one) => one.isWorker || !isDone(one))
    .flatMap((thread) => machine.waitsOf(thread));
  const sleeps = waits.filter(({ step }) => step.kind === 'wait');
  const rowOf = ({ step }: Wait): number => rows.findLastIndex((row) => row.step === step);
  const evidenceOf = (wait: Wait): Evidence[] => {
    const { word } = memory.cells[wait.step.cell];
    return missedNotify(rows, rowOf(wait), ({ step }) => memory.cells[step.cell]?.word === word);
  };
  const explained = (kind: Diagnosis['kind'], summary: string, asleep: readonly Wait[]): Diagnosis => {
    const evidence = asleep.slice(0, 1).flatMap(evidenceOf);
    const sentence = [summary, ...evidence.map((one) => one.sentence)].join(' ');
    return { kind, sentence, culprits: [...evidence.flatMap(({ steps }) => steps).reverse(), ...asleep.map(rowOf)] };
  };
  const disabled = machine.isTimeStopped ? machine.timers().filter((timer) => waits.includes(timer)) : [];
  const timeoutOf = ({ thread }: Wait): Wait | undefined => disabled.find((timer) => timer.thread === thread);
  const changed = sleeps.filter(({ step }) => memory.valueIn(step.cell) !== step.value);
  const missed = [...changed, ...sleeps.filter((wait) => evidenceOf(wait).some(({ isLost }) => isLost))];
  // A thread that backs off might still wake a thread that has no timeout.
  const late = disabled.length > 0 ? missed.find(timeoutOf) : missed[0];
  if (late) {
    const { thread, step } = late;
    const timeoutUs = (timeoutOf(late) ?? late).step.operand;
    const until = Number.isFinite(timeoutUs) ? `until its timeout of ${timeoutUs / 1000} ms` : 'forever';
    const unless = Number.isFinite(timeoutUs) ? ', unless it polls by design' : '';
    const why = changed.includes(late) ? `although ${trace.nameOf(step.cell)} has changed` : 'after missing a notify';
    const summary = `Thread ${trace.laneOf(thread.id)} sleeps${at(step, trace)} ${until} ${why}: a lost wake-up${unless}.`;
    return explained('lost-wake-up', summary, [late]);
  }
  if (disabled.length > 0) {
    const [{ thread, step }] = disabled;
    const what = step.kind === 'timer' ? 'timer' : 'timeout';
    const summary = `Thread ${trace.laneOf(thread.id)} waits for a ${what} of ${step.operand / 1000} ms${at(step, trace)}, but ${what}s are disabled in this check. If it is a backoff or a polling interval, this is not a bug.`;
    if (step.kind === 'wait') return explained('needs-timeout', summary, [disabled[0]]);
    return { kind: 'needs-timeout', sentence: summary, culprits: [rowOf(disabled[0])] };
  }
  const blocked = machine.threads.filter((one) => !isDone(one) && one.next?.kind !== 'untilNoted');
  if (blocked.every(({ next }) => next?.kind === 'idle' && next.value === IDLE.MUST_EXIT) && blocked.length > 0)
    return neverExits(replayed, trace);
  const lanes = blocked.map(({ id }) => trace.laneOf(id)).filter((lane) => lane >= 0);
  const who = lanes.length === 0 ? 'after()' : `${lanes.length === 1 ? 'Thread' : 'Threads'} ${listed(lanes)}`;
  const hasTimers = waits.some(({ step }) => Number.isFinite(step.operand));
  const what = sleeps.length > 0 ? 'a lost wake-up or a deadlock' : 'a deadlock';
  const summary = hasTimers
    ? `${who} can only wait for timeouts, and no other thread is left to run: ${what}.`
    : `${who} cannot continue, and no other thread is left to run: ${what}.`;
  const awaiting = blocked.filter(
    (one) => lanes.includes(trace.laneOf(one.id)) && isAwaiting(one, replayed) && atAwaits(one, trace),
  );
  const sentence = [
    summary,
    ...awaiting.map((one) => `Thread ${trace.laneOf(one.id)} awaits${atAwaits(one, trace)}.`),
  ].join(' ');
  const own = sleeps.filter(({ thread }) => blocked.includes(thread));
  const retry = own.find(({ step }) => Number.isFinite(step.operand));
  if (!retry) return explained('deadlock', sentence, own.length > 0 ? own : sleeps);
  const { cell } = retry.step;
  const value = memory.valueText(cell, memory.valueIn(cell));
  const where = `Thread ${trace.laneOf(retry.thread.id)} keeps waiting${at(retry.step, trace)} on ${trace.nameOf(cell)}, which stays ${value}.`;
  return { kind: 'deadlock', sentence: `${sentence} ${where}`, culprits: [rowOf(retry)] };
}

function endOf(thread: Thread, { machine }: Replayed, trace: TraceSteps): string {
  const { memory } = machine;
  const { next } = thread;
  const now = (cell: number): string =>
    `${trace.nameOf(cell)}, which is ${memory.valueText(cell, memory.valueIn(cell))}`;
  const wait = machine.waitsOf(thread).findLast(({ step }) => step.kind === 'wait');
  const listens = machine.waitsOf(thread).some(({ step }) => step.kind === 'listen' && step.value === 1);
  if (thread.hasEnded || (!thread.isWorker && !listens && isDone(thread))) return 'has ended';
  if (thread.last?.kind === 'fail') return 'has failed';
  const isInLibrary = next?.kind === 'sleep' && wait?.step.followsUserCode === false;
  if (wait) return `sleeps${isInLibrary ? at(wait.step, trace) : ''} on ${now(wait.step.cell)}`;
  if (next?.kind === 'spin') return `spins on ${(next.detail as Watched).map(({ cell }) => now(cell)).join(', and ')}`;
  if (next?.kind === 'untilNoted') return `waits in the test program for thread ${next.value - 1}`;
  if (next?.kind === 'stall') return 'is delayed for longer than any timeout';
  if (next?.kind === 'idle' && !machine.canRun(thread))
    return next.value === IDLE.AWAITS || atAwaits(thread, trace)
      ? `awaits a promise${atAwaits(thread, trace)}`
      : `waits for ${listens ? 'a message' : 'an event'}`;
  return trace.rows.some((row) => row.thread === trace.laneOf(thread.id))
    ? `is running${at(next, trace)}`
    : 'has not started';
}
