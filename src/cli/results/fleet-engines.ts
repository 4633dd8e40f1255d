/** The engines that start a lab on many machines, by the name that the user types. */

import type { MachineEnd } from '../../compare/fleet/machine-end.ts';
import type { Measurement } from '../../compare/fleet/machine-script.ts';
import { slurmCommand, submitJobs, waitForJobs } from '../../compare/fleet/slurm.ts';
import { readHosts, runOnHosts, sshCommand } from '../../compare/fleet/ssh.ts';
import { commandLine } from '../../io/command-line.ts';
import { UnreadableFile } from '../../io/user-file.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';

export interface Engine {
  /** What `start` does, for a person to type. */
  readonly commands: readonly string[];
  /** What Ctrl-C leaves. */
  readonly kept: string;
  /** Resolves when all machines have ended, or soon after `signal`. One that fails ends alone. */
  start(say: (text: string) => void, onEnd: (end: MachineEnd) => void, signal: AbortSignal): Promise<void>;
}

type EngineFor = (measurement: Measurement, args: Arguments) => Engine;

export const ENGINES: ReadonlyMap<string, EngineFor> = new Map([
  ['slurm', onSlurm],
  ['ssh', overSsh],
]);

function onSlurm(measurement: Measurement, args: Arguments): Engine {
  const extra = args.words[1];
  if (extra !== undefined) throw new UsageError(`Expected flags after slurm, found '${extra}': see --help.`);
  const nodes = args.text('nodes') ?? null;
  return {
    commands: [slurmCommand(measurement, nodes)],
    kept: 'jobs in the queue',
    async start(say, onEnd, signal) {
      const jobs = await submitJobs(measurement, nodes, onEnd);
      if (jobs.length > 0)
        say(
          `Submitted: ${jobs.join(' ')}. Ctrl-C ends only the waiting; scancel ends a job, which keeps its finished cells.`,
        );
      await waitForJobs(measurement, jobs, onEnd, signal);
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
  return {
    commands: hosts.map((host) => sshCommand(measurement, host)),
    kept: 'finished cells',
    start(say, onEnd, signal) {
      say('Ctrl-C ends all labs, which keep their finished cells.');
      return runOnHosts(measurement, hosts, onEnd, signal);
    },
  };
}

function hostsIn(file: string): string[] {
  try {
    const hosts = readHosts(fromCaller(file));
    if (hosts.length > 0) return hosts;
    throw new UnreadableFile('an empty one');
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new UsageError(
      `Expected a file with a host per line at ${file}, found ${error.message}: ${error.fix ?? 'name another'}.`,
    );
  }
}
