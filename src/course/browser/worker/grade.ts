/** Runs the command's grader on the text of the editor, without the parts that need Node.js. */
import type { Exercise, LawChart, Outcome, Rung } from '../../exercise.ts';
import { exerciseIn } from '../../find.ts';
import { judgeStages } from '../../judge-stages.ts';
import type { JudgeReport } from '../../judgement.ts';
import { type GradeReport, type GradeRequest, ROOT } from '../data.ts';
import { FILES } from './node/fs.ts';
import { takeUsed } from './unavailable.ts';

type Post = (report: GradeReport) => void;

export async function grade({ name, folder, text }: GradeRequest, post: Post): Promise<void> {
  const path = `${ROOT}/workspace/${name}.ts`;
  FILES.set(path, text);
  const found = await exerciseIn(folder);
  /** By stage: what it turned out to need. */
  const needs = new Map<string, string>();
  const rungs = found.exercise.rungs.filter((rung) => !rung.needs).map((rung) => watchedStage(rung, needs));
  if (rungs.length === 0) return;

  let running = '';
  const report = (message: JudgeReport): void => {
    if (message.kind === 'trial') {
      if (message.begun.rung !== running) post(message);
      running = message.begun.rung;
    } else if (message.kind === 'rung' || message.kind === 'printed') {
      const { rung } = message.result;
      const used = takeUsed(); // while the file was loaded
      if (used !== null) needs.set(rung, used);
      const needed = needs.get(rung);
      post(needed === undefined ? message : { kind: 'left', name: rung, needs: needed });
    } else post(message);
  };
  const exercise = { ...withWatchedMeasurements(found.exercise, post), rungs };
  await judgeStages({ ...found, exercise }, { path, effort: 'default', isGrading: false }, report);
}

/** Once a trial has used something unavailable, the stage lets the later ones run. `grade` reports it as left. */
function watchedStage(rung: Rung, needs: Map<string, string>): Rung {
  const skipped: Outcome = { verdict: 'pass', costs: rung.budget ?? {} };
  return {
    ...rung,
    async try(submission, trial) {
      if (needs.has(rung.name)) return skipped;
      const outcome = (async () => rung.try(submission, trial))();
      await Promise.allSettled([outcome]);
      const used = takeUsed();
      if (used === null) return outcome;
      needs.set(rung.name, used);
      return skipped;
    },
  };
}

/** Reports each chart and table that lacks something. None is timed, because the machine's load is unavailable too. */
function withWatchedMeasurements({ chart, tables = [], ...exercise }: Exercise, post: Post): Exercise {
  const watched =
    <Args extends unknown[], Value>(title: string, measure: (...args: Args) => Value | Promise<Value>) =>
    async (...args: Args): Promise<Value> => {
      try {
        return await measure(...args);
      } finally {
        if (takeUsed() !== null) post({ kind: 'omitted', title });
      }
    };
  const watchedChart = ({ isTimed, measure, beside = [], ...rest }: LawChart): LawChart => ({
    ...rest,
    measure: watched(rest.title, measure),
    beside: [beside].flat().map((curve) => ({ ...curve, measure: watched(rest.title, curve.measure) })),
  });
  return {
    ...exercise,
    ...(chart && { chart: watchedChart(chart) }),
    tables: tables.map(({ isTimed, rows, ...rest }) => ({ ...rest, rows: watched(rest.title, rows) })),
  };
}
