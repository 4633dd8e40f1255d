/** A fleet of Slurm nodes: a job for each, which has the node to itself. Slurm decides when. */
import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { posixWord } from '../../io/shell-word.ts';
import { updateFile } from '../../io/write.ts';
import type { Arrivals } from './arrivals.ts';
import { errorLine, type Listener, type MachineEnd, unfinished } from './machine-end.ts';
import { logPath, type Measurement, machineScript, scriptPath } from './machine-script.ts';
import { hostNames, type Job, type JobStatus, SlurmFailed, statusOf, submit } from './slurm-commands.ts';

/** The jobs' states after which nothing follows. */
const ENDED = /^(?:BOOT_FAIL|CANCELLED|COMPLETED|DEADLINE|FAILED|NODE_FAIL|OUT_OF_MEMORY|PREEMPTED|TIMEOUT)$/;
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 30_000;
/** In a row: two to ten minutes, in which a controller can restart. */
const MAX_FAILED_QUERIES = 20;

/** How sites word it when they refuse a job for its memory. */
const REFUSED_MEMORY = /mem|policy|node configuration/i;

/** Whether the user has told sbatch how much memory a job needs. */
export function hasMemoryVariable(): boolean {
  return ['CPU', 'GPU', 'NODE'].some((unit) => process.env[`SBATCH_MEM_PER_${unit}`]);
}

/** What a person would type. @param nodes - in Slurm's notation, such as `n[1-4],n7`; `null`: Slurm chooses one. */
export function slurmCommand(measurement: Measurement, nodes: string | null): string {
  const script = posixWord(scriptPath(measurement));
  if (nodes === null) return `sbatch ${script}`;
  return `for node in $(scontrol show hostnames ${posixWord(nodes)}); do sbatch --nodelist=$node ${script}; done`;
}

/** Submits a job for each node and returns those that Slurm accepts. The others have ended. */
export async function submitJobs(
  measurement: Measurement,
  nodes: string | null,
  { say, onEnd }: Listener,
  signal: AbortSignal,
): Promise<Job[]> {
  const refused = (what: string) => (error: unknown) => {
    if (!(error instanceof SlurmFailed)) throw error;
    onEnd({ machine: what, problem: `Slurm refused ${what} (${error.message}).` });
    return [];
  };
  const names = nodes === null ? null : await hostNames(nodes).catch(refused(`scontrol show hostnames ${nodes}`));
  let wantsAllMemory = !hasMemoryVariable();
  const submitOne = (args: readonly string[]): Promise<Job> =>
    submit(args).catch((error: unknown) => {
      if (!wantsAllMemory || !(error instanceof SlurmFailed) || !REFUSED_MEMORY.test(error.message)) throw error;
      wantsAllMemory = false;
      say(`Slurm refused a job with all memory of its node (${error.message}). Trying without --mem=0.`);
      updateFile(scriptPath(measurement), machineScript(measurement, wantsAllMemory));
      return submit(args);
    });
  const jobs: Job[] = [];
  for (const choice of names?.map((node) => [`--nodelist=${node}`]) ?? [[]]) {
    if (signal.aborted) break;
    const args = [...choice, scriptPath(measurement)];
    jobs.push(...(await submitOne(args).then((job) => [job], refused(`sbatch ${args.join(' ')}`))));
  }
  return jobs;
}

/**
 * Resolves when all jobs have ended and their results are here, or when squeue keeps failing.
 *
 * @param signal - ends the waiting, not the jobs.
 */
export async function waitForJobs(
  measurement: Measurement,
  jobs: readonly Job[],
  arrivals: Arrivals,
  listener: Listener,
  signal: AbortSignal,
  firstPauseMs: number = FIRST_PAUSE_MS,
): Promise<void> {
  const late: Promise<void>[] = [];
  // Without a problem, a job has only ended once its results can be read.
  const onEnd = (end: MachineEnd) => {
    const { machine, problem } = end;
    if (problem !== null || arrivals.has(machine)) return listener.onEnd(end);
    listener.say(`The job on ${machine} has ended; waiting for its results to appear in ${measurement.out}.`);
    const missing = `The results of ${machine} did not appear in ${measurement.out} within ${Math.round(arrivals.maxDelayMs / 1000)} s. Check that all machines share that folder, then run collect.`;
    late.push(
      arrivals.waitFor(machine, signal).then((hasCome) => {
        if (hasCome || !signal.aborted) listener.onEnd({ machine, problem: hasCome ? null : missing });
      }),
    );
  };
  await pollJobs(measurement, jobs, { say: listener.say, onEnd }, signal, firstPauseMs);
  await Promise.all(late);
}

async function pollJobs(
  measurement: Measurement,
  jobs: readonly Job[],
  listener: Listener,
  signal: AbortSignal,
  firstPauseMs: number,
): Promise<void> {
  const open = new Map<Job, JobStatus>(jobs.map((job) => [job, { state: 'PENDING', node: '', reason: 'None' }]));
  let failures = 0;
  for (let pauseMs = firstPauseMs; open.size > 0; pauseMs = Math.min(1.2 * pauseMs, LONGEST_PAUSE_MS)) {
    await sleep(pauseMs, undefined, { signal }).catch(() => {}); // aborted
    try {
      await update(measurement, open, listener, signal);
      failures = 0;
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof SlurmFailed)) throw error;
      if (++failures === 1) listener.say(`squeue failed (${error.message}); retrying.`);
      if (failures < MAX_FAILED_QUERIES) continue;
      const ids = [...open.keys()].map(({ id }) => id).join(' ');
      const problem = `squeue failed ${failures} times in a row (${error.message}). These jobs may still run: ${ids}. Run collect when they have ended.`;
      return listener.onEnd({ machine: 'squeue', problem });
    }
  }
}

/** Asks once for all open jobs, and removes those that have ended. */
async function update(
  measurement: Measurement,
  open: Map<Job, JobStatus>,
  { say, onEnd }: Listener,
  signal: AbortSignal,
): Promise<void> {
  for (const jobs of Map.groupBy(open.keys(), ({ cluster }) => cluster).values()) {
    const statuses = await statusOf(jobs, signal);
    for (const job of jobs) {
      const before = open.get(job) as JobStatus;
      const now = statuses.get(job.id);
      if (now && !ENDED.test(now.state)) {
        if (now.node === '' && now.reason !== 'None' && now.reason !== before.reason)
          say(`Job ${job.id} is waiting (${now.reason}).`);
        open.set(job, now);
        continue;
      }
      open.delete(job);
      if (!now && before.node !== '') say(`Slurm no longer lists job ${job.id}: sacct -j ${job.id} has its exit code.`);
      onEnd(endOfJob(measurement, job, now ?? before));
    }
  }
}

/** @param status - the last one that was seen. */
function endOfJob(measurement: Measurement, { id }: Job, { state, node }: JobStatus): MachineEnd {
  const hasEnded = ENDED.test(state);
  if (node === '') {
    const problem = hasEnded
      ? `Job ${id} never began (${state}).`
      : `Slurm no longer lists job ${id}, which was last seen waiting: see sacct -j ${id}.`;
    return { machine: `job ${id}`, problem };
  }
  const end = (problem: string | null) => ({ machine: node, problem });
  const log = logPath(measurement, node);
  const hasLog = existsSync(log);
  if (hasEnded && state !== 'COMPLETED' && state !== 'FAILED')
    return end(unfinished(node, state, hasLog ? log : null, null));
  if (state !== 'FAILED') return end(null);
  if (!hasLog)
    return end(`${node} has written nothing to ${measurement.out}. Choose a folder for --out that all machines share.`);
  return end(unfinished(node, state, log, errorLine(readFileSync(log, 'utf8').split('\n'))));
}
