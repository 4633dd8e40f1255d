import { loadWarning, stealWarning } from '../environment/warnings.ts';
import { percent, sumOf, TICKS_PER_SECOND, timeInWindow, timeSinceStart } from './cpu-time.ts';
import { allowedCpus, type Examination, onlineCpus } from './examination.ts';
import { type Check, type Finding, findings } from './finding.ts';
import { type Busy, busyProcesses } from './processes.ts';

/** Other programs that use more of a CPU than this show up in results; an idle desktop stays below. */
const BUSY_PCT = 10;
const NOTABLE_PCT = 3;

/** CPU time that no visible process accounts for is only approximate, since counters are read one after another. */
const UNSEEN_PCT = 20;

/** Without the names of the programs, a desktop's background work cannot be told apart, so it takes most of a CPU. */
const UNNAMED_PCT = 75;

/** A higher load average means that programs ran in the last minute. */
const MAX_IDLE_LOAD1 = 0.5;

/** At most this many names are printed. */
const MOST_NAMES = 3;

const PROGRAMS = findings('noise/programs', 'other programs');

/** Which other programs use the CPUs now. */
export const otherPrograms: Check = (seen) => {
  const make = PROGRAMS;
  const times = timeInWindow(seen);
  if (times.size === 0 || seen.window.after.pids.length === 0) return unnamedPrograms(seen);
  const ofOneCpu = (ticks: number) => Math.round((100 * ticks) / (seen.window.seconds * TICKS_PER_SECOND));
  const ticksOf = (processes: readonly Busy[]) => processes.reduce((sum, one) => sum + one.ticks, 0);
  const { own, others } = busyProcesses(seen);
  const allowed = new Set(allowedCpus(seen));
  const here = others.filter(({ cpu }) => allowed.has(cpu));
  const total = ofOneCpu(ticksOf(others));
  const unseen = ofOneCpu(sumOf(times, onlineCpus(seen)).busy - ticksOf(own) - ticksOf(others));

  const names = others.slice(0, MOST_NAMES).map((one) => `${one.name} (pid ${one.pid}) ${ofOneCpu(one.ticks)} %`);
  const evidence = [
    { source: '/proc/*/stat', value: names.join(', ') || 'no other busy process' },
    { source: '/proc/stat', value: `${Math.max(0, unseen)} % of a CPU used by no visible process` },
  ];
  if (ofOneCpu(ticksOf(here)) >= BUSY_PCT)
    return make.disturbs(`Other programs use ${total} % of a CPU now. Stop them, or wait.`, evidence);
  if (unseen >= UNSEEN_PCT)
    return make.disturbs(
      `${unseen} % of a CPU is used by processes that are not visible here: short-lived ones, or those of other containers.`,
      evidence,
    );
  if (total >= BUSY_PCT)
    return make.note('Other programs are running, on CPUs that this process does not use.', evidence);
  if (total >= NOTABLE_PCT) return make.note(`Other programs use ${total} % of a CPU.`, evidence);
  return make.fine('No other program is busy.', evidence);
};

/** Where only the CPUs' total times are known, as on Windows and macOS. */
function unnamedPrograms(seen: Examination): Finding {
  if (seen.otherLoad === null) return PROGRAMS.hidden(seen);
  const ofAll = Math.round(100 * seen.otherLoad);
  const ofOne = Math.round(100 * seen.otherLoad * allowedCpus(seen).length);
  const evidence = [{ source: 'os.cpus()', value: `${ofAll} % of the allowed CPUs' time` }];
  const sentence = `Other programs use ${ofOne} % of a CPU now.`;
  if (loadWarning(ofAll) || ofOne >= UNNAMED_PCT) return PROGRAMS.disturbs(`${sentence} Stop them, or wait.`, evidence);
  return ofOne >= BUSY_PCT ? PROGRAMS.note(sentence, evidence) : PROGRAMS.fine('No other program is busy.', evidence);
}

/** The load average covers the last minute, and so may be that of a lab that has ended. */
export const load: Check = (seen) => {
  const make = findings('noise/load', 'load');
  const match = /^(\d+\.\d+) \S+ \S+ (\d+)\//.exec(seen.window.before.read('/proc/loadavg') ?? '');
  const load1 = match ? Number(match[1]) : seen.load1;
  if (load1 === null) return make.hidden(seen);
  const evidence = match
    ? [{ source: '/proc/loadavg', value: `${load1}, ${match[2]} runnable` }]
    : [{ source: 'os.loadavg()', value: String(load1) }];
  if (load1 <= MAX_IDLE_LOAD1) return make.fine(`The 1-minute load average is ${load1}.`, evidence);
  return make.note(
    `The 1-minute load average is ${load1}. That does no harm if the programs that caused it have ended.`,
    evidence,
  );
};

/** Steal time. An idle CPU loses none, so a quiet second proves little: the share since boot is also reported. */
export const steal: Check = (seen) => {
  const make = findings('noise/steal', 'steal time');
  const allowed = allowedCpus(seen);
  const now = sumOf(timeInWindow(seen), allowed);
  if (now.total === 0) return make.hidden(seen);
  const ever = sumOf(timeSinceStart(seen.window.after.read), allowed);
  const nowPct = percent(now.steal, now.total);
  const everPct = percent(ever.steal, ever.busy + ever.steal);
  const evidence = [{ source: '/proc/stat', value: `steal ${nowPct} % now; ${everPct} % of the demand since boot` }];
  const warning = stealWarning(nowPct);
  if (warning) return make.disturbs(`${warning.message} ${warning.cure}`, evidence);
  if (stealWarning(everPct))
    return make.note(
      `Since boot, ${everPct} % of the CPU time that this machine needed was stolen by the hypervisor, but little in the last second.`,
      evidence,
    );
  return make.fine('No steal time.', evidence);
};
