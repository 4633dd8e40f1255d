/** The invariants on which a paper's proof rests. A bug violates them in far more runs than it corrupts a result. */
import type { Body } from '../net/program.ts';
import type { Sending } from '../net/step.ts';
import type { Invariant, Setting } from './protocol.ts';

/** A replica after a step, with what it has sent. A crash replaces its `state` object, and amnesia its `disk` too. */
export interface Step<State, Disk> {
  readonly name: string;
  readonly state: State;
  readonly disk: Disk;
  readonly sent: readonly Sending[];
}

export interface Watched<Disk> extends Setting {
  /** The current disk of each replica that has handled an event, also while it is down. */
  readonly disks: ReadonlyMap<string, Disk>;
}

export interface Rule<State, Disk> {
  readonly name: string;
  /** The paper, and the place in it. */
  readonly source: string;
  /** Makes the check for one run, which says what is wrong after a step. It only reads, so that seeds keep their runs. */
  watch(cluster: Watched<Disk>): (step: Step<State, Disk>) => string | undefined;
}

/**
 * A protocol's `invariant`. The rules read the internals of `program`, so they are checked only while that program runs:
 * `{ ...raft, program: mine }` may be correct with other state, messages or quorums.
 *
 * @param always - is checked for any program.
 */
export function invariantOf<State, Disk>(
  program: (setting: Setting) => unknown,
  rules: readonly Rule<State, Disk>[],
  always?: () => Invariant<State, Disk>,
): (setting?: Setting, running?: unknown) => Invariant<unknown, unknown> {
  return (setting, running) => {
    const general = always?.();
    const own = setting && running === program ? allOf(rules, setting) : undefined;
    const both: Invariant<State, Disk> = (replica, sent) => general?.(replica, sent) ?? own?.(replica, sent);
    return both as Invariant<unknown, unknown>;
  };
}

function allOf<State, Disk>(rules: readonly Rule<State, Disk>[], setting: Setting): Invariant<State, Disk> {
  const disks = new Map<string, Disk>();
  const checks = rules.map((rule) => ({ rule, check: rule.watch({ ...setting, disks }) }));
  return ({ name, state, disk }, sent) => {
    if (!state || !disk) return;
    disks.set(name, disk);
    const step = { name, state, disk, sent };
    for (const { rule, check } of checks) {
      const problem = check(step);
      if (problem !== undefined) return `The invariant "${rule.name}" is violated: ${problem} (${rule.source}).`;
    }
  };
}

/** @param keptIn - a number in the state starts again after a crash. */
export function monotonic<State extends object, Disk extends object>(
  what: string,
  source: string,
  keptIn: 'state' | 'disk',
  numberOf: (step: Step<State, Disk>) => number,
): Rule<State, Disk> {
  return {
    name: `the ${what} never decreases`,
    source,
    watch() {
      const latest = new Map<object, number>();
      return (step) => {
        const [before, now] = [latest.get(step[keptIn]), numberOf(step)];
        if (before !== undefined && now < before) return `${step.name} lowered it from ${before} to ${now}`;
        if (now !== before) latest.set(step[keptIn], now);
      };
    },
  };
}

export function isOfType<Message extends Body>(message: Body, type: Message['type']): message is Message {
  return message.type === type;
}

/** The first value that was given for this key. */
export function firstFor<Key, Value>(firsts: Map<Key, Value>, key: Key, value: Value): Value {
  if (!firsts.has(key)) firsts.set(key, value);
  return firsts.get(key) as Value;
}
