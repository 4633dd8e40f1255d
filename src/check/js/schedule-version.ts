/** The moves of a schedule depend on the checker's model of Node.js, so a printed one ends with its features and version: `+files@0.6.0`. */
import { versionOf } from '../../io/version.ts';
import { isSchedule, type ScheduleError } from '../explore/schedule.ts';
import { Features } from './features.ts';

export function withVersion(schedule: string, { names }: Features): string {
  return `${[schedule, ...names].join('+')}@${versionOf()}`;
}

export function withoutVersion(printed: string): string {
  return printed.split(/[+@]/)[0];
}

export function featuresOf(printed: string | undefined): Features {
  return new Features(printed?.split('@')[0].split('+').slice(1));
}

export function whyNotReplayed(printed: string, error: ScheduleError): string {
  const [, version = '0.5.0 or older'] = printed.split('@');
  if (version === versionOf() || !isSchedule(withoutVersion(printed))) return error.message;
  return `The schedule is from crosscore ${version}, and version ${versionOf()} cannot replay it on these sources. Run the command without --replay to get a new one.`;
}
