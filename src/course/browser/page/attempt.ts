/** One run of the grader, in a frame that can be removed at any time. */
import { firstOpenHole } from '../../hole-marker.ts';
import { addReport, type Judgement } from '../../judgement.ts';
import type { CourseData, GradeReport, PageExercise } from '../data.ts';
import type { SandboxRequest } from '../frames/sandbox.ts';
import { Frame } from './frame.ts';
import { unpack } from './unpack.ts';

const TICK_MS = 1000;
const MAX_SILENT_TICKS = 5;
export const SILENT =
  'The grader does not answer. It may have run out of memory: is something stored or sent without end?';

let script: Promise<Blob> | undefined;

export class Attempt {
  readonly text: string;
  readonly judgement: Judgement = { results: [], references: [] };
  /** By the name of a stage that is left to the command: what it needs. */
  readonly left = new Map<string, string>();
  /** The titles of charts and tables that need Node.js. */
  readonly omitted = new Set<string>();
  /** The stage that is being tried. */
  running: string | null = null;
  /** Charts and tables may still follow. */
  isDecided = false;
  hasEnded = false;
  /** Why it ended early. */
  interruption: string | null = null;

  readonly #exercise: PageExercise;
  readonly #onChange: () => void;
  #frame: Frame<SandboxRequest, GradeReport> | undefined;
  #timer = 0;
  /** Ticks and not a clock, so that a laptop's sleep does not count. */
  #stageTicks = 0;
  #silentTicks = 0;

  constructor(course: CourseData, exercise: PageExercise, text: string, onChange: () => void) {
    this.text = text;
    this.#exercise = exercise;
    this.#onChange = onChange;
    for (const { name, needs } of exercise.rungs) if (needs) this.left.set(name, needs);
    this.#start(course).catch((error) => this.end(`The grader could not start: ${error}`));
  }

  /** Whether every stage that can run here has passed, and at least one can. */
  get isComplete(): boolean {
    const passed = this.judgement.results.filter(({ outcome }) => outcome.verdict === 'pass');
    return this.isDecided && passed.length > 0 && passed.length + this.left.size === this.#exercise.rungs.length;
  }

  /** The line of a hole that only a stage of the command would reach, and fail at. */
  get unreachedHole(): number | null {
    return this.isComplete && this.left.size > 0 ? firstOpenHole(this.text) : null;
  }

  get hasPassed(): boolean {
    return this.isComplete && this.unreachedHole === null;
  }

  /** Whether the frame has crashed, or the machine is very busy. */
  get isSilent(): boolean {
    return this.#silentTicks >= MAX_SILENT_TICKS;
  }

  end(reason: string | null): void {
    if (this.hasEnded) return;
    clearInterval(this.#timer);
    this.#frame?.remove();
    this.interruption = reason;
    this.hasEnded = true;
    this.#onChange();
  }

  async #start({ frames, maxSeconds }: CourseData): Promise<void> {
    script ??= unpack('grader').blob();
    const { name, folder } = this.#exercise;
    const first = { script: await script, request: { name, folder, text: this.text } };
    if (this.hasEnded) return;
    this.#frame = new Frame({ title: 'Grader', script: frames.sandbox }, () => first, this.#receive.bind(this));
    this.#frame.root.hidden = true;
    document.body.append(this.#frame.root);
    this.#timer = window.setInterval(() => this.#tick(maxSeconds), TICK_MS);
  }

  #tick(maxSeconds: number): void {
    if (++this.#stageTicks * TICK_MS > 1000 * maxSeconds) {
      this.end(
        this.isSilent
          ? SILENT
          : `It was still running after ${maxSeconds} s, and was stopped. Look for a loop that never ends.`,
      );
      return;
    }
    if (++this.#silentTicks === MAX_SILENT_TICKS) this.#onChange();
    this.#frame?.post(null);
  }

  #receive(report: GradeReport): void {
    this.#silentTicks = 0;
    if (report.kind === 'alive') return;
    this.#stageTicks = 0;
    if (report.kind === 'done') this.end(null);
    else if (report.kind === 'error') this.end(`The grader broke off: ${report.message}`);
    else {
      if (report.kind === 'left') this.left.set(report.name, report.needs);
      else if (report.kind === 'omitted') this.omitted.add(report.title);
      else if (report.kind === 'trial') this.running = report.begun.rung;
      else if (report.kind === 'rung') this.judgement.results.push(report.result);
      else addReport(this.judgement, report);
      if (report.kind === 'decided') this.isDecided = true;
      this.#onChange();
    }
  }
}
