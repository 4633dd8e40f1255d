import { commandLine } from '../../io/command-line.ts';
import { formatList } from '../parse-list.ts';
import { nameCpus } from '../placement/name-cpus.ts';
import { reachableCpus } from '../topology/reachable.ts';
import { percent, sumOf, timeInWindow } from './cpu-time.ts';
import { allowedCpus, type Examination, onlineCpus } from './examination.ts';
import { type Check, findings } from './finding.ts';

const CPUS = '/sys/devices/system/cpu';

/** A sibling this busy slows down the thread that is measured. */
const BUSY_PCT = 10;

/** At most this many cores are printed. */
const MOST_CORES = 4;

/** Are there enough CPUs for two threads? */
export const allowed: Check = (seen) => {
  const make = findings('machine/allowed', 'allowed CPUs');
  if (seen.topology.trust === 'unknown') return make.hidden(seen);
  const [mine, online] = [allowedCpus(seen), onlineCpus(seen)];
  const source = seen.platform === 'win32' ? 'GetProcessAffinityMask' : '/proc/self/status: Cpus_allowed_list';
  const evidence = [{ source, value: `${formatList(mine)} of ${formatList(online)}` }];
  if (mine.length < 2)
    return make.disturbs(
      `Only CPU ${formatList(mine)} may be used, so threads cannot run in parallel.`,
      evidence,
      seen.env.SLURM_JOB_ID ? `sbatch --cpus-per-task=2 --wrap "${commandLine('lab:<name>')}"` : widen(seen),
    );
  if (mine.length < online.length)
    return make.note(
      `${mine.length} of ${online.length} CPUs may be used; work on the others shares caches, memory and clocks.`,
      evidence,
    );
  return make.fine(`All ${online.length} CPUs may be used.`, evidence);
};

/** Siblings share the execution units of their core, so they slow each other down. */
export const sharedCores: Check = (seen) => {
  const make = findings('machine/smt', 'shared cores (SMT)');
  if (seen.topology.trust === 'unknown') return make.hidden(seen);
  const online = seen.topology.cpus.filter((cpu) => cpu.online);
  const cores = [...Map.groupBy(online, (cpu) => cpu.core).values()].filter(
    (core) => core.length > 1 && core.some((cpu) => cpu.allowed),
  );
  // A hypervisor that reports no siblings says nothing about the physical cores.
  if (cores.length === 0 && seen.hypervisor !== null) return make.hidden(seen);
  const groups = cores.slice(0, MOST_CORES).map((core) => core.map((cpu) => cpu.id).join('+'));
  const more = cores.length > MOST_CORES ? ` and ${cores.length - MOST_CORES} more` : '';
  const value = cores.length === 0 ? 'no two share a core' : `${groups.join(' ')}${more}`;
  const source = seen.platform === 'win32' ? 'GetLogicalProcessorInformationEx' : `${CPUS}/cpu*/topology/core_cpus`;
  const evidence = [{ source, value }];
  if (cores.length === 0) return make.fine('No two CPUs share a core.', evidence);
  const off = seen.read(`${CPUS}/smt/control`)?.trim() === 'on' ? `echo off | sudo tee ${CPUS}/smt/control` : null;
  const foreign = cores.flatMap((core) => core.filter((cpu) => !cpu.allowed).map((cpu) => cpu.id));
  if (foreign.length > 0) {
    const time = sumOf(timeInWindow(seen), foreign);
    const busyPct = percent(time.busy, time.total);
    const share = `${named(foreign)} on the core of a CPU that this process may use, and other processes may run there`;
    if (time.total === 0) return make.note(`${share}.`, evidence, off);
    evidence.push({ source: '/proc/stat', value: `${nameCpus(foreign)} ${busyPct} % busy` });
    return busyPct >= BUSY_PCT
      ? make.disturbs(`${share}: ${busyPct} % busy.`, evidence, off)
      : make.note(`${share}: ${busyPct} % busy now.`, evidence, off);
  }
  return make.note(
    'Siblings share the execution units of their core. --pin cores gives each thread its own core while there are enough.',
    evidence,
    off,
  );
};

/**
 * Isolated CPUs are the quietest, but a process must ask for them, and for others as well: Linux does not balance load
 * on isolated CPUs, so all threads that are not pinned stay on the one where they started.
 */
export const isolated: Check = (seen) => {
  const make = findings('machine/isolated', 'isolated CPUs');
  if (seen.platform !== 'linux' || seen.topology.trust === 'unknown') return make.hidden(seen);
  const all = seen.topology.cpus.filter((cpu) => cpu.isolated);
  const unused = all.filter((cpu) => !cpu.allowed).map((cpu) => cpu.id);
  const value = formatList(all.map((cpu) => cpu.id)) || 'none';
  const evidence = [{ source: `${CPUS}/isolated, cpuset.cpus.isolated`, value }];
  if (all.length === 0) return make.fine('No CPU is isolated.', evidence);
  if (seen.topology.cpus.every((cpu) => cpu.isolated || !cpu.allowed))
    return make.note(
      'This process may use isolated CPUs only. Linux does not balance load there, so threads that are not pinned share one CPU.',
      evidence,
      widen(seen),
    );
  if (unused.length === 0) return make.fine('This process may use the isolated CPUs.', evidence);
  return make.note(
    `${named(unused)} isolated from ordinary tasks, but this process may not run there.`,
    evidence,
    unused.every((cpu) => reachable(seen).includes(cpu)) ? widen(seen) : null,
  );
};

/** A batch job may have only part of a machine that other jobs also use. */
export const batch: Check = (seen) => {
  const make = findings('machine/batch', 'batch system');
  const { SLURM_JOB_ID, SLURM_CPUS_ON_NODE } = seen.env;
  if (!SLURM_JOB_ID) return make.fine('The process does not run in a Slurm job.', []);
  const [mine, online] = [allowedCpus(seen).length, onlineCpus(seen).length];
  const granted = Number(SLURM_CPUS_ON_NODE ?? mine);
  const evidence = [
    { source: 'SLURM_JOB_ID', value: SLURM_JOB_ID },
    { source: 'SLURM_CPUS_ON_NODE', value: SLURM_CPUS_ON_NODE ?? 'not set' },
  ];
  const whole = `sbatch --exclusive --wrap "${commandLine('lab:<name>')}"`;
  // Slurm may count cores: a grant of 4 is then 8 CPUs.
  if (granted < Math.min(mine, coresOf(seen)))
    return make.disturbs(
      `Slurm granted ${granted} CPUs, but the job may run on ${mine}: other jobs use the rest.`,
      evidence,
      whole,
    );
  if (mine < online)
    return make.note(
      `Slurm granted ${mine} of ${online} CPUs: jobs on the others share caches, memory and clocks.`,
      evidence,
      whole,
    );
  return make.fine('The Slurm job has the whole machine.', evidence);
};

/** Runs a lab on all CPUs that it may have; `null`: it has them, or there is no `taskset`. */
function widen(seen: Examination): string | null {
  const wider = reachable(seen);
  return seen.platform === 'linux' && wider.length > allowedCpus(seen).length
    ? `taskset -c ${formatList(wider)} ${commandLine('lab:<name>')}`
    : null;
}

function reachable({ topology, read, env }: Examination): number[] {
  return reachableCpus(topology, read, env);
}

/** Subject and verb: `CPU 2 is`, `CPUs 2-3 are`. */
function named(cpus: readonly number[]): string {
  return `${nameCpus(cpus)} ${cpus.length === 1 ? 'is' : 'are'}`;
}

function coresOf({ topology }: Examination): number {
  return new Set(topology.cpus.filter((cpu) => cpu.allowed).map((cpu) => cpu.core)).size;
}
