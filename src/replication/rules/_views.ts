/** Viewstamped Replication and ZAB have the same rules under different names: ZAB calls a view an epoch. */
import type { Command } from '../kv.ts';
import { majorityOf } from '../protocols/_log.ts';
import { firstFor, monotonic, type Rule } from '../rule.ts';
import { isSameCommand, logChanges } from './_logs.ts';

export interface State {
  readonly applied: number;
}

interface Paper<Disk> {
  /** Its word for a view. */
  readonly view: string;
  /** Where it describes normal operation, a view change, and what that preserves. */
  readonly sources: { readonly normal: string; readonly change: string; readonly safety: string };
  /** The latest view that the replica has joined, and the latest one whose log it has. */
  joined(disk: Disk): number;
  installed(disk: Disk): number;
  logOf(disk: Disk): readonly Command[];
}

export function viewRules<Disk extends object>(paper: Paper<Disk>): Rule<State, Disk>[] {
  const { view, sources, joined, installed } = paper;
  return [
    monotonic(view, sources.change, 'disk', ({ disk }) => joined(disk)),
    monotonic(`${view} of the log`, sources.change, 'disk', ({ disk }) => installed(disk)),
    monotonic('number of applied commands', sources.normal, 'state', ({ state }) => state.applied),
    startsWithMajority(paper),
    oneLog(paper),
    commitsSurvive(paper),
  ];
}

function startsWithMajority<Disk>({ view, sources, joined, installed }: Paper<Disk>): Rule<State, Disk> {
  return {
    name: `a majority joins each ${view} before it starts`,
    source: sources.change,
    watch({ replicas, disks }) {
      let latest = 0;
      return ({ name, disk }) => {
        if (installed(disk) <= latest) return;
        latest = installed(disk);
        const { length } = [...disks.values()].filter((other) => joined(other) >= latest);
        if (length < majorityOf(replicas))
          return `${name} started ${view} ${latest} with ${length} of ${replicas.length} replicas`;
      };
    },
  };
}

function oneLog<Disk extends object>({ view, sources, joined, installed, logOf }: Paper<Disk>): Rule<State, Disk> {
  return {
    name: `each ${view} has one log, which only grows`,
    source: sources.normal,
    watch() {
      const changesOf = logChanges<Command>();
      /** By view: its longest log, and the length at its start. */
      const logs = new Map<number, { longest: Command[]; start: number }>();
      const lastViews = new Map<Disk, number>();
      return ({ name, disk }) => {
        const [number, log] = [installed(disk), logOf(disk)];
        const changes = changesOf(disk, log);
        const isNew = (lastViews.get(disk) ?? 0) !== number;
        if (!isNew && changes.length === 0) return;
        lastViews.set(disk, number);
        const { longest, start } = firstFor(logs, number, { longest: [], start: isNew ? log.length : 0 });
        const where = `${view} ${number}`;
        if (joined(disk) > number)
          return `${name} changed its log of ${where} after it had joined ${view} ${joined(disk)}`;
        if (log.length < start) return `${name} is in ${where} without entry ${start}, which that ${view} started with`;
        if (!isNew && changes.some(({ now }) => !now)) return `${name} removed entry ${log.length + 1} in ${where}`;
        for (let index = isNew ? 0 : changes[0].index; index < log.length; index++) {
          longest[index] ??= log[index];
          if (!isSameCommand(longest[index], log[index]))
            return `${name} has a different entry ${index + 1} in ${where}`;
        }
      };
    },
  };
}

function commitsSurvive<Disk>({ view, sources, installed, logOf }: Paper<Disk>): Rule<State, Disk> {
  return {
    name: `a committed command is on a majority, and in every later ${view}`,
    source: sources.safety,
    watch({ replicas, disks }) {
      const committed: { readonly command: Command; readonly inView: number }[] = [];
      const checkedViews = new Set<number>();
      return ({ name, state, disk }) => {
        const [number, log] = [installed(disk), logOf(disk)];
        for (let index = committed.length; index < state.applied; index++) {
          committed.push({ command: log[index], inView: number });
          const { length } = [...disks.values()].filter(
            (other) => installed(other) >= number && isSameCommand(logOf(other)[index], log[index]),
          );
          if (length < majorityOf(replicas))
            return `${name} applied entry ${index + 1}, which is on ${length} of ${replicas.length} replicas in ${view} ${number}`;
        }
        if (checkedViews.has(number)) return;
        checkedViews.add(number);
        const lost = committed.findIndex(
          ({ command, inView }, index) => inView < number && !isSameCommand(command, log[index]),
        );
        if (lost >= 0) return `${name} started ${view} ${number} without the committed entry ${lost + 1}`;
      };
    },
  };
}
