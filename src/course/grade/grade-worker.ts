/** The process that grades one submission. This thread watches the limits, and another one runs the student's code. */
import { table } from '../../io/table.ts';
import type { Failed } from '../exercise.ts';
import { exerciseIn, withStages } from '../find.ts';
import { judge } from '../judge.ts';
import { stageOf } from '../parts.ts';
import { storyText } from '../story-text.ts';
import type { ProcessReport, ProcessRequest } from './grade-process.ts';

const TRACE_COLUMNS = 100;

const { folder, stages, path, effort, limits } = JSON.parse(process.argv[2]) as ProcessRequest;
const report = (message: ProcessReport): unknown => process.send?.(message);
// Without its parent, nothing would end it.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));

function traceOf({ story, state }: Failed): string {
  const steps = story ? storyText(story, TRACE_COLUMNS) : [];
  const rows = state ? ['', state.title, ...table([state.head, ...state.rows])] : [];
  return [...steps, ...rows].join('\n');
}

try {
  const found = await exerciseIn(folder);
  const { results, trialMs = 0 } = await judge(
    withStages(found, stages),
    path,
    { effort, grading: limits },
    (result) => {
      const { outcome } = result;
      report({
        kind: 'stage',
        ...stageOf(found.exercise.parts, result),
        message: 'sentence' in outcome ? outcome.sentence : '',
        trace: outcome.verdict === 'pass' ? '' : traceOf(outcome),
      });
    },
  );
  const { outcome, isOverBudget, trials } = results[results.length - 1];
  // A counterexample trace, a count, and an error or exceeded limit of the file do not depend on the clock.
  const isExact =
    outcome.verdict === 'pass' ||
    outcome.isExact ||
    outcome.story !== undefined ||
    outcome.line !== undefined ||
    isOverBudget;
  const { user, system } = process.cpuUsage();
  const cpuSeconds = Math.round((user + system) / 1e4) / 100;
  report({ kind: 'done', cpuSeconds, failingMs: isExact ? 0 : trialMs, hasNotLoaded: trials === 0 });
} catch (error) {
  report({ kind: 'error', message: error instanceof Error ? error.message : String(error) });
}
