import type { ThreadCode } from '../../explore/thread-code.ts';
import type { Draft } from '../../plan.ts';
import type { Program } from '../../program.ts';
import type { Game } from '../game.ts';
import type { PlayData } from './data.ts';

/** @param drafts the subject's plan. @param advance the compiled functions that `data` refers to. */
export function gamesOf(
  { programs, sites: shortened, contexts }: PlayData,
  drafts: readonly Draft[],
  advance: readonly ThreadCode['advance'][],
): Game[] {
  const sites = shortened.map(({ context, ...site }) => ({ ...contexts[context], ...site }));
  return programs.map(({ planned, used = [], threads, ...game }) => {
    const program: Program = { privateWords: 0, ...drafts[planned].program, driver: '' };
    for (const [at, value] of used) program.regions.words.initial[at] = value;
    const codes = threads.map((thread) => ({
      slots: thread.slots,
      sites: thread.sites.map((site) => sites[site]),
      advance: advance[thread.advance],
    }));
    return { ...game, program, codes };
  });
}
