/** The script of the frame in which a learner schedules threads: a counterexample, or the puzzles of an exercise. */
import type { ThreadCode } from '../../../check/explore/thread-code.ts';
import type { Game } from '../../../check/play/game.ts';
import { gamesOf } from '../../../check/play/page/games.ts';
import { Player } from '../../../check/play/page/player.ts';
import type { Answer, Answers } from '../../../check/play/page/solved.ts';
import { Session } from '../../../check/play/session.ts';
import type { Written } from '../../../check/play/write/play-data.ts';
import { answerOf, choiceOf, HOLDS, movesIn } from '../../answers.ts';
import { programFrom } from '../../counterexample/plain-program.ts';
import type { Playable } from '../../counterexample/playable.ts';
import { type LessonProgram, withVariants } from '../../lesson-program.ts';
import { type FoundPuzzle, programOf } from '../../puzzle.ts';
import type { PuzzleAnswers } from '../data.ts';
import { slideKey } from '../slide-keys.ts';

interface Puzzles {
  readonly id: string;
  readonly names: readonly string[];
  readonly written: Written;
  readonly answers: PuzzleAnswers;
}

/** The first message says what to show. Later ones report changes to the learner's answers or to the projection. */
export type SchedulerRequest = Playable | Puzzles | Pick<Puzzles, 'answers'> | { readonly isProjected: boolean };
export type SchedulerReport =
  | { readonly heightPx: number }
  | { readonly name: string; readonly answer: string }
  | { readonly slideKey: string };

const post = (report: SchedulerReport): void => parent.postMessage(report, '*');
let answers: PuzzleAnswers = {};

/**
 * @param ofExercises - by `<id>/<name>`.
 * @param ofLessons - by the lesson's route, which is its id here.
 * @public
 */
export function start(
  ofExercises: Readonly<Record<string, FoundPuzzle>>,
  ofLessons: Readonly<Record<string, LessonProgram>>,
): void {
  const all = { ...ofExercises };
  for (const [id, program] of Object.entries(ofLessons))
    for (const puzzle of withVariants(program, '')) all[`${id}/${puzzle.name}`] = puzzle;
  let player: Player | undefined;
  addEventListener('keydown', forwardSlideKey, { capture: true });
  addEventListener('message', ({ source, data }: MessageEvent<SchedulerRequest>) => {
    if (source !== parent) return;
    if ('isProjected' in data) document.documentElement.classList.toggle('projected', data.isProjected);
    if ('answers' in data) answers = data.answers;
    player?.refreshAnswers();
    if (!('written' in data)) return;
    const puzzles = 'names' in data ? data.names.map((name) => ({ ...all[`${data.id}/${name}`], name })) : [];
    const programs = 'program' in data ? [programFrom(data.program)] : puzzles.map(programOf);
    const { data: playData, advance } = data.written;
    const compiled = advance.map((code) => new Function(`return ${code}`)() as ThreadCode['advance']);
    const drafts = programs.map((program) => ({ program, tier: 'quick' }) as const);
    const games = gamesOf(playData, drafts, compiled);
    player = new Player({ ...playData, isEmbedded: true }, games, answersInFile(games, puzzles));
    new ResizeObserver(() => post({ heightPx: document.body.scrollHeight })).observe(document.body);
  });
}

/** After a click in this frame, the page around it receives no key events. */
function forwardSlideKey(event: KeyboardEvent): void {
  const key = slideKey(event);
  if (!document.documentElement.classList.contains('projected') || key === null) return;
  event.preventDefault();
  event.stopPropagation();
  post({ slideKey: key });
}

/** As in the terminal game, the learner's file keeps the best answer to each puzzle. */
function answersInFile(games: readonly Game[], puzzles: readonly FoundPuzzle[]): Answers {
  const answerTo = (game: Game): Answer | undefined => {
    const puzzle = puzzles.at(games.indexOf(game));
    const text = puzzle && answers[puzzle.name];
    if (!text) return undefined;
    if (text === HOLDS) return puzzle.fewest === null ? { schedule: '', preemptions: 0 } : undefined;
    const session = new Session(game);
    for (const move of movesIn(text)) if (session.faults.length === 0) session.step(choiceOf(move));
    const fault = session.faults.at(0);
    return fault && { schedule: session.schedule, preemptions: fault.preemptions };
  };
  return {
    answerTo,
    add(game, { schedule, preemptions }) {
      if ((answerTo(game)?.preemptions ?? Number.POSITIVE_INFINITY) <= preemptions) return;
      const session = new Session(game);
      if (schedule !== '') session.open(schedule);
      const { name } = puzzles[games.indexOf(game)];
      const answer = schedule === '' ? HOLDS : answerOf(session.path);
      answers = { ...answers, [name]: answer };
      post({ name, answer });
    },
  };
}
