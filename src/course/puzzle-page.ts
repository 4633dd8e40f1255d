/** The page on which learners schedule an exercise's puzzles in a browser. */
import { join } from 'node:path';
import { type PlanToPlay, playData, type Start } from '../check/play/write/play-data.ts';
import { pageWith } from '../check/play/write/play-page.ts';
import { counted } from '../io/counted.ts';
import { sourcePath } from '../io/paths.mjs';
import type { FoundPuzzle } from './puzzle.ts';

/** @param shown - their programs, by their place in `puzzles`. */
export function puzzlePage(
  id: string,
  puzzles: readonly FoundPuzzle[],
  shown: readonly PlanToPlay[],
  showsSolutions: boolean,
  start?: Start,
): Promise<string> {
  const title = counted(puzzles.length, 'program');
  const module = join(sourcePath(import.meta.dirname), 'puzzle.ts');
  const drafts = `
import { programOf } from ${JSON.stringify(module)};
${puzzles.map(({ path }, at) => `import puzzle${at} from ${JSON.stringify(path)};`).join('\n')}
const drafts = [${puzzles.map((_, at) => `puzzle${at}`).join()}].map((puzzle) => ({ program: programOf(puzzle) }));`;
  const { data, advance } = playData({ spec: { name: id, title } }, shown, start);
  return pageWith(title, drafts, { data: { ...data, exercise: { showsSolutions } }, advance });
}
