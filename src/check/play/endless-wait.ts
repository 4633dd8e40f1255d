/** Finds a deadlock in which threads spin. No step shows it, since they can always take another one. */
import { listed } from '../../io/counted.ts';
import { STATUS } from '../explore/layout.ts';
import { EVENT, type Machine } from '../explore/machine.ts';
import { replay } from '../explore/replay.ts';
import type { Game } from './game.ts';
import { judgeOf } from './judge.ts';
import { ShortestFault, type Way } from './shortest-fault.ts';

/** Threads that take turns end a small program in fewer rounds, unless they are stuck or keep undoing their work. */
const ROUNDS = 200;

/** Returns the shortest beginning of `path` after which no schedule ends, or null. */
export function endlessWait(game: Game, path: readonly number[]): Way | null {
  if (path.length === 0 || stuckAfter(game, path) === null) return null;
  for (let length = 1; ; length++) {
    const way = stuckAfter(game, path.slice(0, length));
    if (way) return way;
  }
}

function stuckAfter(game: Game, path: readonly number[]): Way | null {
  const machine = judgeOf(game, false);
  const inTurn = Array.from({ length: ROUNDS }, () => [...game.codes.keys()]).flat();
  replay(machine, [...path, ...inTurn]);
  // A spinning thread may nap between its polls.
  const napping = [...game.codes.keys()].filter((thread) => (machine.choices() >>> (EVENT.TIMEOUT + thread)) & 1);
  const spinning = [...threadsWith(machine, STATUS.RUNNABLE), ...napping].sort((a, b) => a - b);
  if (machine.fault || spinning.length === 0) return null;
  const search = new ShortestFault(judgeOf(game), path);
  search.run(Number.POSITIVE_INFINITY);
  const { way } = search;
  if (way?.fault.kind !== 'livelock' || way.path.length > path.length) return null;
  const asleep = threadsWith(machine, STATUS.ASLEEP).filter((thread) => !napping.includes(thread));
  const fates = [fateText(spinning, 'spin'), ...(asleep.length > 0 ? [fateText(asleep, 'sleep')] : [])];
  const sentence = `Deadlock: whatever runs next, ${fates.join(', and ')}.`;
  return { ...way, fault: { ...way.fault, sentence, threads: [...spinning, ...asleep] } };
}

function threadsWith({ state, layout }: Machine, status: number): number[] {
  return [...layout.status.keys()].filter((thread) => state[layout.status[thread]] === status);
}

function fateText(threads: readonly number[], verb: string): string {
  return `${threads.length === 1 ? 'thread' : 'threads'} ${listed(threads)} will ${verb} forever`;
}
