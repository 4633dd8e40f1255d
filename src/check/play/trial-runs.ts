/** Random executions, which show what threads access: searches and the page leave out all other words. */

import { createRandom } from '../../stats/random.ts';
import { draw } from '../explore/draw.ts';
import type { Machine } from '../explore/machine.ts';
import type { Game } from './game.ts';
import { judgeOf } from './judge.ts';

const EXECUTIONS = 40;
const MOST_STEPS = 500;

/** Afterwards `machine.memory` knows which words are used. */
export function tryOut(machine: Machine): void {
  const deadline = Number.POSITIVE_INFINITY;
  draw(machine, { depth: 0, executions: EXECUTIONS, steps: MOST_STEPS, random: createRandom(1), deadline });
}

/** The words of memory that threads access, in order. */
export function usedWords(game: Game): number[] {
  const machine = judgeOf(game, false);
  tryOut(machine);
  return Array.from({ length: machine.layout.memoryWords }, (_, at) => at).filter((at) => machine.memory.isUsed(at));
}
