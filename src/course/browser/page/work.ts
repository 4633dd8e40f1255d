/** A learner's work on one exercise: the file, its earlier versions, and the hints that were shown. */
import { partClauses, type Stage } from '../../parts.ts';
import type { PageExercise } from '../data.ts';
import { store } from './store.ts';

/** Why a version was kept. `passed-here`: some stages were left to the command. */
export type Reason = 'passed' | 'passed-here' | 'replaced';

export interface Version {
  readonly keptAt: string;
  readonly reason: Reason;
  readonly text: string;
}

/** The last result of an exercise of which only some parts are done. */
export interface PartResult {
  /** The file that was graded. */
  readonly text: string;
  readonly stages: readonly Stage[];
  readonly style: string;
  readonly verdict: string;
}

/** The stub is empty for an exercise that is on another page of the course. */
type WorkedOn = Pick<PageExercise, 'id' | 'stub' | 'parts'>;

const FILE_KEY = 'file/';

/** Returns the work on an exercise of any page that shares this storage. */
export function workOn(id: string, exercises: readonly PageExercise[]): Work {
  return new Work(exercises.find((exercise) => exercise.id === id) ?? { id, stub: '' });
}

/** Returns the work on every exercise that has a file, also those of other pages. */
export function begunWork(exercises: readonly PageExercise[]): Work[] {
  return store.keys(FILE_KEY).map((key) => workOn(key.slice(FILE_KEY.length), exercises));
}

export class Work {
  readonly exercise: WorkedOn;

  constructor(exercise: WorkedOn) {
    this.exercise = exercise;
  }

  /** `null`: not begun. The stub is not stored, so a newer page shows its own. */
  get ownText(): string | null {
    return store.get(FILE_KEY + this.exercise.id);
  }

  get text(): string {
    return this.ownText ?? this.exercise.stub;
  }

  set text(text: string) {
    if (text !== this.text) store.set(FILE_KEY + this.exercise.id, text);
  }

  /** Whether the learner has written code, and that code is not this text. */
  differsFrom(text: string): boolean {
    return this.text !== text && this.text !== this.exercise.stub;
  }

  /** Keeps the old text as a version. Returns whether there was one to keep. */
  replace(text: string): boolean {
    const old = this.text;
    const isOwn = this.differsFrom(text);
    if (isOwn && !this.versions.some((version) => version.text === old)) this.keep('replaced', old);
    this.text = text;
    return isOwn;
  }

  keep(reason: Reason, text: string): void {
    if (this.versions.some((version) => version.text === text && version.reason === reason)) return;
    // Two versions within a millisecond need different keys.
    const number = this.versions.length;
    store.set(`version/${this.exercise.id}/${new Date().toISOString()}/${reason}/${number}`, text);
  }

  /** The newest first. */
  get versions(): Version[] {
    const keys = store.keys(`version/${this.exercise.id}/`).reverse();
    return keys.map((key) => {
      const [, , keptAt, reason] = key.split('/');
      return { keptAt, reason: reason as Reason, text: store.get(key) ?? '' };
    });
  }

  get hints(): number {
    return Number(store.get(`hints/${this.exercise.id}`)) || 0;
  }

  set hints(count: number) {
    store.set(`hints/${this.exercise.id}`, String(count));
  }

  get partResult(): PartResult | null {
    try {
      const stored: PartResult = JSON.parse(store.get(`result/${this.exercise.id}`) ?? '');
      return partClauses(this.exercise.parts, stored.stages).length > 0 ? stored : null;
    } catch {
      return null; // there is none, or it came from a damaged download
    }
  }

  set partResult(result: PartResult | null) {
    const key = `result/${this.exercise.id}`;
    if (result !== null || store.get(key) !== null) store.set(key, JSON.stringify(result));
  }

  get hasPassed(): boolean {
    return this.versions.some(isPass);
  }

  /** Whether it has passed without leaving a stage to the command. */
  get hasPassedEveryStage(): boolean {
    return this.versions.some(({ reason }) => reason === 'passed');
  }

  /** Whether it has passed once, but not with the text that would be handed in now. */
  get isChanged(): boolean {
    return this.hasPassed && !this.versions.some((version) => isPass(version) && version.text === this.text);
  }

  get status(): string {
    if (this.isChanged) return 'passed, then changed';
    const pass = this.versions.find(isPass);
    if (pass) return pass.reason === 'passed' ? 'passed' : 'passed here';
    if (this.text === this.exercise.stub) return '';
    const { partResult } = this;
    if (partResult?.text !== this.text) return 'started';
    return partClauses(this.exercise.parts, partResult.stages)[0].toLowerCase();
  }
}

function isPass({ reason }: Version): boolean {
  return reason !== 'replaced';
}
