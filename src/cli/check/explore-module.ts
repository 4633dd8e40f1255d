/** `npm run explore -- ./mine.js`: checks a user's own module in ordinary JavaScript. */

import type { Examined } from '../../check/examine.ts';
import type { Answer } from '../../check/examine-all.ts';
import type { CleanRuns, Exploration } from '../../check/explore/exploration.ts';
import { failureText } from '../../check/explore/failure-text.ts';
import { spaceTimeDiagram } from '../../check/explore/space-time.ts';
import {
  checkTasks,
  defaultTimeoutMs,
  type ModuleTask,
  moduleTasks,
  replayArguments,
} from '../../check/js/check-module.ts';
import { cleanRunsText, countOf } from '../../check/js/clean-runs.ts';
import { MIN_PREEMPTIONS, type ModuleOptions } from '../../check/js/module-options.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { writePage } from '../../io/write-page.ts';
import { findModule, isModulePath, refusal, refuseNearMiss } from '../../user-modules/inspect.ts';
import { type Arguments, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paint, paragraph } from '../terminal/output-text.ts';
import { eventOf, printProgramLine } from './explore-print.ts';

interface Checked extends ModuleTask, Examined {}

/** @param diagram - the file for the diagram of a failure. */
export async function exploreModule(args: Arguments, seed: number, diagram: string | undefined): Promise<number> {
  const budget = args.text('budget');
  const timeoutMs = budget === undefined ? undefined : 1000 * wholeNumber('budget', budget, 1, 86_400);
  const timers = args.text('timers');
  if (timers !== undefined && args.has('no-timeouts')) throw new UsageError('Use either --timers or --no-timeouts.');
  const runs = args.text('accept-runs');
  const acceptRuns = runs === undefined ? undefined : wholeNumber('accept-runs', runs, 1, 2 ** 32);
  process.chdir(fromCaller('.')); // the program's relative paths are those of the user's folder
  const tasks = await readTasks(args);
  const [{ found }] = tasks;
  const schedule = args.text('replay');
  const options: ModuleOptions = {
    seed,
    timeoutMs: timeoutMs ?? defaultTimeoutMs(found),
    deepens: timeoutMs !== undefined,
    ...(timers !== undefined && { timersMs: wholeNumber('timers', timers, 0, 2 ** 32) }),
    ...(acceptRuns !== undefined && { acceptRuns }),
    ...(args.has('no-races') && { races: false }),
    ...(args.has('no-timeouts') && { timeouts: false }),
    ...(schedule && { schedule }),
  };
  const stop = new AbortController();
  const output = new Output(args.has('json'), stop);
  output.event('start', { programs: tasks.length, seed });
  if (!schedule) output.line(found.name);

  const checked: Checked[] = [];
  const onBegin = (index: number): void => {
    if (output.progress.isRedrawn) output.progress.step(checked.length, tasks.length, tasks[index].program.name);
  };
  const onAnswer = (index: number, answer: Answer): void => {
    output.progress.end();
    if ('refused' in answer) {
      if (!schedule) refuseNearMiss(found);
      throw new UsageError(answer.refused);
    }
    const { exploration, complaint } = answer;
    if (exploration.failure && 'shape' in found && found.shape.notShared)
      throw refusal(found.path, [found.shape.notShared]);
    checked.push({ ...tasks[index], ...answer });
    const passed = complaint === null;
    output.event('program', {
      subject: found.name,
      demands: MIN_PREEMPTIONS,
      passed,
      ...eventOf(answer, exploration.program),
    });
    const mark = passed ? 'ok' : exploration.failure ? 'FAIL' : '?';
    if (!schedule) printProgramLine(output, mark, exploration.program, verdictText(exploration));
  };
  await output.interruptible(() => checkTasks(tasks, options, stop.signal, onBegin, onAnswer), 'finished programs');
  output.progress.end();

  const explorations = checked.map(({ exploration }) => exploration);
  const failures = checked.flatMap(({ program: { name, optOut }, exploration: { failure } }) =>
    failure ? [{ program: name, optOut, failure }] : [],
  );
  // A program that needs a timeout or has an opt-out may be correct, so any other failure comes first.
  const bugs = failures.filter(({ failure, optOut }) => failure.kind !== 'needs-timeout' && !optOut);
  const [shortest] = (bugs.length > 0 ? bugs : failures).toSorted(
    (a, b) => a.failure.steps.length - b.failure.steps.length,
  );
  if (shortest) {
    const { program, failure } = shortest;
    output.line();
    output.line(paint(output, 'bold', `${found.name}: ${program}`));
    for (const line of failureText(failure, output.columns)) output.line(line);
    // Not wrapped, so that it can be copied.
    output.line(
      commandLine('explore', replayArguments(pathFor(found.path), found, program, options, failure.schedule)),
    );
    if (diagram) writePage(diagram, spaceTimeDiagram(`${found.name}: ${program}`, failure));
    output.line(diagram ? `Diagram: ${diagram}` : 'Add --html trace.html for a diagram.');
  } else if (diagram) output.line(`No failure: ${diagram} was not written.`);
  if (schedule && explorations[0]?.verdict === 'sampled') paragraph(output, 'This execution does not fail.');
  else if (!schedule || !shortest) printSummary(output, explorations, tasks.length, options);

  const failed = checked.filter(({ complaint }) => complaint !== null).length;
  const interrupted = stop.signal.aborted;
  output.event('result', { programs: checked.length, planned: tasks.length, failed, notExplored: [], interrupted });
  await output.flush();
  if (interrupted) return EXIT.interrupted;
  return shortest ? EXIT.incorrect : failed > 0 ? EXIT.inconclusive : EXIT.done;
}

async function readTasks(args: Arguments): Promise<ModuleTask[]> {
  const [file, ...argv] = args.words;
  if (!isModulePath(file) || args.text('also') !== undefined)
    throw new UsageError(`Check ${args.words.find(isModulePath)} alone, without other names, files or --also.`);
  const found = await findModule(fromCaller(file), argv);
  const tasks = moduleTasks(found, args.text('program')).filter(({ program }) => program.isQuick || !args.has('quick'));
  if (tasks.length === 0) refuseNearMiss(found);
  if (tasks.length === 0)
    throw new UsageError(`No program's name contains '${args.text('program')}'. Drop --program to see all names.`);
  if (args.text('replay') && tasks.length > 1)
    throw new UsageError(`--replay needs one program, but ${tasks.length} match. Name it with --program.`);
  return tasks;
}

function pathFor(path: string): string {
  const relative = toCaller(path);
  return relative === path ? path : `./${relative}`;
}

function verdictText({
  verdict,
  bound = 0,
  executions,
  failure,
  seconds,
  isRestricted,
  hasStartedThread,
  cleanRuns,
}: Exploration): string {
  const duration = seconds >= 1 ? `, ${seconds.toFixed(1)} s` : '';
  const took = `${counted(executions, 'run')}${duration}`;
  if (failure) return failure.kind === 'invariant' ? 'fails' : failure.kind.replace(/-(?!up)/g, ' ');
  if (cleanRuns) return `no failure in ${counted(countOf(cleanRuns), runKind(cleanRuns))}${duration}`;
  if (verdict === 'exhaustive' && hasStartedThread === false) return `started no thread, ${took}`;
  if (verdict === 'exhaustive') return `${isRestricted ? 'any number of preemptions' : 'all interleavings'}, ${took}`;
  return verdict === 'exhaustive-to-bound' ? `up to ${counted(bound, 'preemption')}, ${took}` : 'inconclusive';
}

function runKind({ whole, cutOff }: CleanRuns): string {
  if (!cutOff) return 'random run';
  return whole === 0 ? 'partial run' : 'whole or partial run';
}

function acceptanceAdvice(open: readonly Exploration[], acceptRuns: number | undefined): string {
  if (acceptRuns !== undefined) return `--accept-runs asks for ${counted(acceptRuns, 'clean run')}.`;
  const fewest = Math.min(...open.map(({ cleanRuns }) => countOf(cleanRuns!)));
  // A round number, which leaves room for a slower machine.
  const suggested = 10 ** Math.floor(Math.log10(Math.max(1, fewest / 2)));
  return `To accept clean random runs as a pass, as in CI, add --accept-runs ${suggested}.`;
}

function printSummary(
  output: Output,
  explorations: readonly Exploration[],
  planned: number,
  options: ModuleOptions,
): void {
  const passed = explorations.filter(({ failure, reason }) => !failure && !reason);
  const open = explorations.filter(({ reason }) => reason);
  output.line();
  for (const { program, cleanRuns } of explorations)
    if (cleanRuns) paragraph(output, `${planned > 1 ? `${program}: ` : ''}${cleanRunsText(cleanRuns)}`);
  for (const reason of new Set(open.map((one) => one.reason))) paragraph(output, `Inconclusive: ${reason}`);
  if (open.some(({ seconds }) => 1000 * seconds >= options.timeoutMs))
    paragraph(
      output,
      `For more time, add --budget ${Math.min(options.timeoutMs / 100, 86_400)}. Fewer threads, calls or items make the search shorter.`,
    );
  if (open.length > 0 && open.every(({ isTooLarge, cleanRuns }) => isTooLarge && cleanRuns))
    paragraph(output, acceptanceAdvice(open, options.acceptRuns));
  for (const remark of new Set(explorations.flatMap(({ remarks = [] }) => remarks)))
    paragraph(output, `Note: ${remark}`);
  const failed = explorations.length - passed.length - open.length;
  const counts = [
    `${passed.length} passed`,
    ...(open.length > 0 ? [`${open.length} inconclusive`] : []),
    `${failed} failed`,
  ];
  paragraph(output, `${explorations.length} of ${counted(planned, 'program')}: ${counts.join(', ')}.`);
  if (passed.length < planned) return;
  const bound = Math.min(...passed.flatMap((one) => (one.verdict === 'exhaustive-to-bound' ? one.bound! : [])));
  const untried = new Set([
    passed.some((one) => 'hasStartedThread' in one) ? 'other inputs' : 'other programs',
    ...(Number.isFinite(bound) ? [`more than ${bound} preemptions`] : []),
    ...passed.flatMap((one) => one.untried ?? []),
  ]);
  paragraph(output, `Not tried: ${[...untried].join('; ')}.`);
  if (options.timeouts !== false && passed.some(({ hasNeededTimer }) => hasNeededTimer))
    paragraph(
      output,
      `${paint(output, 'bold', 'Warning:')} in some interleavings, a thread continues only because a timeout expires. ` +
        'Unless the code polls by design, that is a lost wake-up: add --no-timeouts to look for it.',
    );
}
