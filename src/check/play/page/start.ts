import type { ThreadCode } from '../../explore/thread-code.ts';
import type { Draft } from '../../plan.ts';
import type { PlayData } from './data.ts';
import { gamesOf } from './games.ts';
import { Player } from './player.ts';

/** Starts the page. @param drafts the subject's plan. @param advance the compiled functions of its threads. */
export function start(drafts: readonly Draft[], advance: readonly ThreadCode['advance'][]): void {
  const data = JSON.parse(document.getElementById('play')?.textContent ?? '') as PlayData;
  new Player(data, gamesOf(data, drafts, advance));
}
