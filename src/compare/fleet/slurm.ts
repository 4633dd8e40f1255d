/** A fleet of Slurm nodes: a job for each, which has the node to itself. Slurm decides when. */
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { shellWord } from '../../io/shell-word.ts';
import { endOf, type MachineEnd } from './machine-end.ts';
import { type Measurement, scriptPath } from './machine-script.ts';

const run = promisify(execFile);

/** The jobs' states after which nothing follows. */
const ENDED = /^(?:BOOT_FAIL|CANCELLED|COMPLETED|DEADLINE|FAILED|NODE_FAIL|OUT_OF_MEMORY|PREEMPTED|TIMEOUT)$/;
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 30_000;

/** What a person would type. @param nodes - in Slurm's notation, such as `n[1-4],n7`; `null`: Slurm chooses one. */
export function slurmCommand(measurement: Measurement, nodes: string | null): string {
  const script = shellWord(scriptPath(measurement));
  if (nodes === null) return `sbatch ${script}`;
  return `for node in $(scontrol show hostnames ${shellWord(nodes)}); do sbatch --nodelist=$node ${script}; done`;
}

/** Submits a job for each node and returns the numbers of those that Slurm accepts. The others have ended. */
export async function submitJobs(
  measurement: Measurement,
  nodes: string | null,
  onEnd: (end: MachineEnd) => void,
): Promise<string[]> {
  const ask = async (program: string, ...args: readonly string[]) => {
    try {
      return linesOf((await run(program, args)).stdout);
    } catch (error) {
      const { stderr } = error as { stderr?: string };
      if (!stderr) throw error;
      const reason = linesOf(stderr)
        .at(-1)
        ?.replace(/^.*?(?:error|fatal): /, '');
      onEnd({ machine: program, problem: `Slurm refused ${program} ${args.join(' ')} (${reason}).` });
      return [];
    }
  };
  const choices =
    nodes === null ? [[]] : (await ask('scontrol', 'show', 'hostnames', nodes)).map((node) => [`--nodelist=${node}`]);
  const jobs: string[] = [];
  for (const choice of choices)
    for (const answer of await ask('sbatch', '--parsable', ...choice, scriptPath(measurement)))
      jobs.push(answer.split(';')[0]); // the cluster's name may follow
  return jobs;
}

/** Resolves when all jobs have ended. @param signal - ends the waiting, not the jobs. */
export async function waitForJobs(
  measurement: Measurement,
  jobs: readonly string[],
  onEnd: (end: MachineEnd) => void,
  signal: AbortSignal,
): Promise<void> {
  const seen = new Map<string, Seen>(jobs.map((job) => [job, { state: 'PENDING', node: '' }]));
  for (let pauseMs = FIRST_PAUSE_MS; seen.size > 0; pauseMs = Math.min(1.2 * pauseMs, LONGEST_PAUSE_MS)) {
    await sleep(pauseMs, undefined, { signal }).catch(() => {}); // aborted
    if (signal.aborted) return;
    const now = await statesOf([...seen.keys()]);
    if (now === null) continue;
    for (const [job, before] of seen) {
      const found = now.get(job); // Slurm forgets a job some minutes after its end
      if (found) seen.set(job, found);
      if (found && !ENDED.test(found.state)) continue;
      seen.delete(job);
      onEnd(endOfJob(measurement, job, found ?? before));
    }
  }
}

interface Seen {
  readonly state: string;
  /** Empty before the job has one. */
  readonly node: string;
}

/** `null`: Slurm does not answer now. */
async function statesOf(jobs: readonly string[]): Promise<Map<string, Seen> | null> {
  try {
    const { stdout } = await run('squeue', ['--noheader', '--states=all', `--jobs=${jobs}`, '--format=%i %T %N']);
    return new Map(
      linesOf(stdout).map((line) => {
        const [job, state, node = ''] = line.split(' ');
        return [job, { state, node }];
      }),
    );
  } catch (error) {
    return /Invalid job id/.test((error as { stderr: string }).stderr) ? new Map() : null; // a single one that is forgotten
  }
}

function endOfJob(measurement: Measurement, job: string, { state, node }: Seen): MachineEnd {
  if (node === '') return { machine: `job ${job}`, problem: `Job ${job} never began (${state}).` };
  return endOf(measurement, node, ENDED.test(state) && state !== 'COMPLETED' ? state : null);
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '');
}
