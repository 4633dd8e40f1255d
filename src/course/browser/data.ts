/** What the command writes into the course's page, and what the page and its frames tell each other. */
import type { Written } from '../../check/play/write/play-data.ts';
import type { ChartSpec } from '../../report/charts/view.ts';
import type { Exercise } from '../exercise.ts';
import type { JudgeReport } from '../judgement.ts';
import type { ShownExercise } from '../result-view.ts';
import type { HandoutQuestion } from '../written-answers.ts';

/** Where crosscore is in the page's virtual file system. */
export const ROOT = '/crosscore';

export interface CourseData {
  /** In the suggested order. */
  readonly exercises: readonly PageExercise[];
  /** By id: the name of the learner's file, without `.ts`, also for the course's exercises that this page lacks. */
  readonly fileNames: Readonly<Record<string, string>>;
  readonly labs: readonly PageLab[];
  readonly lessons: readonly PageLesson[];
  /** The route that a newcomer sees first, if it is not that of the first exercise. */
  readonly opening?: string | undefined;
  /** Notes, reference pages and source files that handouts link to. */
  readonly documents: readonly PageDocument[];
  /** How long a stage may run. */
  readonly maxSeconds: number;
  /** The scripts of the frames, and the style of the scheduler's. */
  readonly frames: { readonly sandbox: string; readonly scheduler: string; readonly schedulerStyle: string };
}

export interface PageDocument {
  /** Follows `#` in its address. */
  readonly route: string;
  readonly title: string;
  readonly html: string;
  /** The syllabus lists it. */
  readonly isListed?: boolean;
}

export interface PageExercise extends ShownExercise, PageDocument, Pick<Exercise, 'minutes' | 'hints'> {
  /** That of the learner's file, without `.ts`. */
  readonly name: string;
  /** In the virtual file system. */
  readonly folder: string;
  readonly isCore: boolean;
  readonly stub: string;
  /** `null`: solutions are off. */
  readonly solution: string | null;
  readonly puzzles: PagePuzzles | null;
}

export interface PagePuzzles {
  readonly names: readonly string[];
  readonly written: Written;
}

export interface PageLesson extends PageDocument {
  /** Null if the lesson has no stepper. */
  readonly programs: PagePuzzles | null;
}

export interface PageLab extends PageDocument {
  /** The machine, date and command of the recorded run. */
  readonly origin: string;
  /** Without solutions, a section that asks for no prediction waits for the predictions above it. */
  readonly hasSolutions: boolean;
  readonly rounds: readonly PageRound[];
  /** One for each list of questions under "Explain what you see". */
  readonly discussions: readonly PageDiscussion[];
}

/** The recorded tables and charts that a part of a handout points to. */
export interface PageFigures {
  readonly html: string;
  /** By the id of their figure. */
  readonly charts: Readonly<Record<string, ChartSpec>>;
}

export interface PageRound extends PageFigures {
  readonly questions: readonly PageQuestion[];
  /** An earlier page asked these in the place of some of the questions. */
  readonly retired: readonly Pick<PageQuestion, 'text' | 'part'>[];
}

export interface PageDiscussion extends PageFigures {
  readonly questions: readonly HandoutQuestion[];
  /** How many rounds of predictions the handout has before it. */
  readonly roundsAbove: number;
}

export interface PageQuestion {
  readonly number: number;
  readonly text: string;
  /** The texts under which earlier pages stored its answer. */
  readonly earlierTexts: readonly string[];
  /** Tells several answers to one question apart; otherwise empty. */
  readonly part: string;
  /** What the recorded run found, or why it found nothing. */
  readonly recorded: string;
}

/** What the graders find in place of a disk and of Node.js. Paths are virtual. */
export interface GraderSystem {
  /** `null`: the file exists, but the page lacks its text. */
  readonly files: Readonly<Record<string, string | null>>;
  /** Those that are imported by a computed path or by the learner's file. */
  readonly modules: Readonly<Record<string, () => Promise<object>>>;
  /** The global names of the Node.js that wrote the page. */
  readonly globals: readonly string[];
}

export interface GradeRequest extends Pick<PageExercise, 'name' | 'folder'> {
  readonly text: string;
}

export type GradeReport =
  | JudgeReport
  /** A stage that needs Node.js. */
  | { readonly kind: 'left'; readonly name: string; readonly needs: string }
  /** A chart or table that needs Node.js, as a whole or in part. */
  | { readonly kind: 'omitted'; readonly title: string }
  | { readonly kind: 'error'; readonly message: string }
  | { readonly kind: 'alive' }
  | { readonly kind: 'done' };

/** By the name of a puzzle: what the learner's file answers. */
export type PuzzleAnswers = Readonly<Record<string, string | null>>;
