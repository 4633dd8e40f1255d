import type { Events, Prepared } from '../explore/prepared.ts';

/** A program, and what its scheduler may do. */
export interface Game extends Prepared, Events {
  /** The model checker finds no fault in it, and the player is told so. */
  readonly isCorrect?: true;
  /** Its threads can spin forever, and it is small enough to search for that after each step. */
  readonly canHang?: boolean;
}
