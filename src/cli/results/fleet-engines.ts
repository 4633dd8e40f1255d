/** The engines that start a lab on many machines, by the name that the user types. */

import { Arrivals } from '../../compare/fleet/arrivals.ts';
import { readHosts } from '../../compare/fleet/hosts.ts';
import type { Listener } from '../../compare/fleet/machine-end.ts';
import type { Measurement } from '../../compare/fleet/machine-script.ts';
import { slurmCommand, submitJobs, waitForJobs } from '../../compare/fleet/slurm.ts';
import { runOnHosts, sshCommand } from '../../compare/fleet/ssh.ts';
import { commandLine } from '../../io/command-line.ts';
import { UnreadableFile } from '../../io/user-file.ts';
import { type Arguments, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { DEFAULT_PARALLEL } from './fleet-request.ts';

export interface Engine {
  /** Start the script by hand, on machines that share its folder. */
  readonly commands: readonly string[];
  /** What Ctrl-C leaves. */
  readonly kept: string;
  /** Resolves when all machines have ended, or soon after `signal`. One that fails ends alone. */
  start(listener: Listener, signal: AbortSignal): Promise<void>;
}

const MAX_PARALLEL = 1024;

type EngineFor = (measurement: Measurement, args: Arguments) => Engine;

export const ENGINES: ReadonlyMap<string, EngineFor> = new Map([
  ['slurm', onSlurm],
  ['ssh', overSsh],
]);

function onSlurm(measurement: Measurement, args: Arguments): Engine {
  const extra = args.words[1];
  if (extra !== undefined) throw new UsageError(`Expected flags after slurm, found '${extra}': see --help.`);
  if (args.text('parallel') !== undefined)
    throw new UsageError('Expected --parallel with ssh only: Slurm decides how many jobs run at a time.');
  const nodes = args.text('nodes') ?? null;
  return {
    commands: [slurmCommand(measurement, nodes)],
    kept: 'jobs in the queue',
    async start(listener, signal) {
      const arrivals = new Arrivals(measurement);
      const jobs = await submitJobs(measurement, nodes, listener, signal);
      if (jobs.length > 0)
        listener.say(
          `Submitted: ${jobs.map(({ id }) => id).join(' ')}. Ctrl-C ends only the waiting; scancel ends a job, which keeps its finished cases.`,
        );
      await waitForJobs(measurement, jobs, arrivals, listener, signal);
    },
  };
}

function overSsh(measurement: Measurement, args: Arguments): Engine {
  const [, file, extra] = args.words;
  if (file === undefined || extra !== undefined)
    throw new UsageError(
      `Expected one file with a host per line, found ${extra ? 'several' : 'none'}: write ${commandLine('fleet', 'ssh hosts.txt')}.`,
    );
  if (args.text('nodes') !== undefined)
    throw new UsageError(`Expected --nodes with slurm only: list the hosts in ${file}.`);
  const hosts = hostsIn(file);
  const parallel = wholeNumber('parallel', args.text('parallel') ?? String(DEFAULT_PARALLEL), 1, MAX_PARALLEL);
  return {
    commands: hosts.map((host) => sshCommand(measurement, host)),
    kept: 'finished cases',
    start({ say, onEnd }, signal) {
      say('Ctrl-C ends all labs, which keep their finished cases.');
      return runOnHosts(measurement, hosts, parallel, onEnd, signal);
    },
  };
}

function hostsIn(file: string): string[] {
  try {
    const hosts = readHosts(fromCaller(file));
    if (hosts.length > 0) return hosts;
    throw new UnreadableFile('one without a host');
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new UsageError(
      `Expected a file with a host per line at ${file}, found ${error.message}: ${error.fix ?? 'name another'}.`,
    );
  }
}
