/** `--node`: a series for each of several Node.js executables. Their runs take turns, and the series are compared. */

import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { commandLine } from '../../io/command-line.ts';
import { shellWord } from '../../io/shell-word.ts';
import { planLab } from '../../lab/measure/measure.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { FEWEST_BLOCKS } from '../../results/caveats/doubts.ts';
import { type Arguments, pathList } from '../terminal/arguments.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { LAUNCHER } from '../terminal/launcher.ts';
import { Output } from '../terminal/output.ts';
import { printLostRuns } from '../terminal/series-runner.ts';
import { FLAGS, type LabRequest } from './request.ts';
import { exitCode } from './run.ts';
import { measureSeries } from './series.ts';

const PROBE_TIMEOUT_MS = 60_000;

export async function compareNodeVersions(lab: LabSpec, request: LabRequest, args: Arguments): Promise<number> {
  const conflict = ['machine', 'open', 'strict'].find((flag) => args.has(flag) || args.text(flag) !== undefined);
  if (conflict) throw new UsageError(`--${conflict} cannot be combined with --node. Leave one out.`);
  const named = pathList(args.text('node'));
  const nodes = named.length === 1 ? [process.execPath, ...named] : named;
  const versions = nodes.map(usableVersion);
  const runs = args.text('runs') === undefined ? FEWEST_BLOCKS : request.runs;
  const parent = join(dirname(request.out), 'node-versions', createRunId());
  const folders = versions.map((version, at) =>
    join(parent, versions.indexOf(version) === at ? `node-${version}` : `node-${version}-${at + 1}`),
  );

  const stop = new AbortController();
  const output = new Output(request.json, stop);
  const planned = planLab(lab, { ...request, runs: runs * nodes.length });
  const series = nodes.map((node, at) => ({
    node,
    argv: ['lab-turn', '--series', createRunId(), ...labArguments(args), '--out', folders[at]],
  }));
  const { results, lost } = await measureSeries(planned, series, { runs, versions }, output, stop.signal);
  output.line(commandLine('compare', folders.map((folder) => shellWord(toCaller(folder))).join(' ')));
  await output.flush();
  if (stop.signal.aborted) return EXIT.interrupted;
  printLostRuns(lost);
  if (lost.length > 0) return EXIT.incorrect;
  const unsaved = results.find(({ saved }) => saved.error !== undefined);
  if (unsaved) throw new UsageError(unsaved.saved.error);

  output.line();
  const flags = ['--same-machine', '--out', parent, ...(args.has('verbose') ? ['--verbose'] : [])];
  const { status } = spawnSync(process.execPath, [LAUNCHER, 'compare', ...folders, ...flags], {
    stdio: ['ignore', request.json ? process.stderr : 'inherit', 'inherit'],
  });
  return Math.max(status ?? EXIT.interrupted, ...results.map(({ record }) => exitCode(record, request)));
}

/** The command line without `--node`. */
function labArguments(args: Arguments): string[] {
  const flags = Object.entries(FLAGS).flatMap(([flag, { type }]) => {
    if (type === 'boolean') return args.has(flag) ? `--${flag}` : [];
    return args.text(flag) === undefined ? [] : `--${flag}=${args.text(flag)}`;
  });
  return [...args.words, ...flags];
}

/** @throws UsageError unless it is a Node.js that can run the commands. */
function usableVersion(node: string): string {
  const options = { encoding: 'utf8', timeout: PROBE_TIMEOUT_MS } as const;
  const [, version] = /^v(\d\S*)/.exec(spawnSync(node, ['--version'], options).stdout ?? '') ?? [];
  if (version === undefined)
    throw new UsageError(`Expected --node to be the path of a Node.js executable, found '${toCaller(node)}'.`);
  const { status, stderr } = spawnSync(node, [LAUNCHER, '--version'], options);
  // The cure after the colon is for the Node.js that runs the commands.
  if (status !== EXIT.done) throw new UsageError(`Node.js ${version} cannot run the labs. ${stderr.split(':')[0]}.`);
  return version;
}
