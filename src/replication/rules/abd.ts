/** The rules of Attiya, Bar-Noy & Dolev, Sharing memory robustly in message-passing systems, 1995. */
import type { Command } from '../kv.ts';
import { majorityOf } from '../protocols/_log.ts';
import { isNewer, UNWRITTEN, type Version } from '../protocols/_versions.ts';
import type { Rule } from '../rule.ts';
import { type Disk, timestampsAreUnique, versionsAdvance } from './_versions.ts';

interface Pending extends Command {
  readonly found: ReadonlyMap<string, Version>;
  /** Set when the second phase begins. */
  readonly version?: Version;
}

type State = ReadonlyMap<string, Pending>;

const PAPER = 'Attiya, Bar-Noy & Dolev 1995';

const phasesReachMajority: Rule<State, Disk> = {
  name: 'each phase reaches a majority',
  source: PAPER,
  watch({ replicas, disks }) {
    const majority = majorityOf(replicas);
    const pendingBefore = new Map<State, [string, Pending][]>();
    return ({ name, state, sent }) => {
      for (const [id, { client, request, found, version }] of pendingBefore.get(state) ?? []) {
        const isAnswered = !state.has(id) && sent.some(({ to }) => to === client);
        if (!version || !isAnswered) continue;
        const { type, key } = request;
        const holders = [...disks.values()].filter(({ versions }) => !isNewer(version, versions.get(key) ?? UNWRITTEN));
        if (found.size < majority || holders.length < majority)
          return `${name} answered a ${type} of key ${key} when ${found.size} of ${replicas.length} replicas had reported their versions, and ${holders.length} had stored its result`;
      }
      pendingBefore.set(state, [...state]);
    };
  },
};

export const RULES: readonly Rule<State, Disk>[] = [
  versionsAdvance(PAPER),
  timestampsAreUnique('Lynch & Shvartsman 1997'),
  phasesReachMajority,
];
