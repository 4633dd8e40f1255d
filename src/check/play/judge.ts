/**
 * Finds the fault of an execution, as the explorer does. Difference: critical sections one after another are no fault,
 * even if nothing orders them. A player sees a lock that holds until two threads are inside.
 */
import type { Fault } from '../explore/fault.ts';
import { placeRegions } from '../explore/layout.ts';
import { EVENT, Machine } from '../explore/machine.ts';
import { nextRace } from '../explore/next-race.ts';
import type { Events, Prepared } from '../explore/prepared.ts';
import { type Replayed, replay } from '../explore/replay.ts';
import { OP, SLOT } from '../explore/thread-code.ts';
import { monitorOf } from '../linearizable/monitor.ts';
import type { Program } from '../program.ts';

/** @param races also stop at races, not only at wrong results and states. */
export function judgeOf({ program, codes, spurious = false, crashes = 0 }: Prepared & Events, races = true): Machine {
  const monitor = program.model ? monitorOf(program.model, program.threads) : null;
  const mayRaceOn = protectedBy(program);
  return new Machine(program, codes, monitor, { races, spurious, crashes, keepsResults: false, mayRaceOn });
}

/** Switches away from a thread that could have continued: the replay's preemptions, and crashes. */
export function interruptions({ preemptions, path }: Pick<Replayed, 'preemptions' | 'path'>): number {
  return preemptions + path.filter((choice) => choice >= EVENT.CRASH).length;
}

/** Replays `path` up to its first fault. */
export function judge(machine: Machine, path: readonly number[]): Replayed {
  const replayed = machine.races ? judgeRaces(machine, path) : replay(machine, path);
  return { ...replayed, preemptions: interruptions(replayed) };
}

function judgeRaces(machine: Machine, path: readonly number[]): Replayed {
  const { state, layout, options } = machine;
  /** For each thread whose last step accessed a protected word, and which is still inside: the word. */
  const inside = new Map<number, { readonly at: number; readonly writes: boolean }>();
  let met: Fault | null = null;
  const before = (choice: number): void => {
    const thread = choice & 7;
    const base = layout.threads[thread].at;
    const [op, at] = [state[base + SLOT.OP], state[base + SLOT.AT]];
    inside.delete(thread);
    if (choice >= EVENT.TIMEOUT || (op !== OP.READ && op !== OP.WRITE) || !options.mayRaceOn?.(at)) return;
    const writes = op === OP.WRITE;
    for (const [other, last] of inside)
      if (last.at === at && (last.writes || writes)) met = overlapOf(other, thread, at);
    inside.set(thread, { at, writes });
  };
  return replay(machine, path, before, () => {
    machine.fault ??= met ?? overlap(machine);
  });
}

/** Two threads are in the critical section: both are about to access the same protected word. */
export function overlap(machine: Machine): Fault | null {
  const { state, layout, options } = machine;
  const race = nextRace(machine);
  if (race?.at === undefined || !options.mayRaceOn?.(race.at)) return null;
  const [one, other] = race.threads;
  const haveBegun = state[layout.begun[one]] === 1 && state[layout.begun[other]] === 1;
  return haveBegun ? overlapOf(one, other, race.at) : null;
}

function overlapOf(one: number, other: number, at: number): Fault {
  const threads = [one, other].sort((a, b) => a - b);
  const sentence = `Threads ${threads.join(' and ')} are in the critical section at the same time.`;
  return { kind: 'race', sentence, threads, at };
}

function protectedBy(program: Program): (at: number) => boolean {
  const { protects } = program;
  if (protects === undefined) return () => false;
  const { at: begin, length } = placeRegions(program).regions[protects];
  return (at) => at >= begin && at < begin + length;
}
