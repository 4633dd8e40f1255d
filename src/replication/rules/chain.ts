/** The rules of van Renesse & Schneider, Chain replication, 2004, among the replicas that know the same chain. */
import type { Command } from '../kv.ts';
import { monotonic, type Rule } from '../rule.ts';
import { isSameCommand } from './_logs.ts';

interface Disk {
  readonly configuration: {
    readonly epoch: number;
    readonly chain: readonly string[];
    readonly joined: Readonly<Record<string, number>>;
  };
  readonly synced: number;
  readonly log: readonly Command[];
  readonly committed: number;
}

const SOURCE = 'van Renesse & Schneider 2004, §3';

/** Each log is a prefix of those before it in the chain. Logs change only at their ends, so the last entry is compared. */
const updatePropagation: Rule<object, Disk> = {
  name: 'update propagation',
  source: SOURCE,
  watch({ disks }) {
    return ({ name, disk: { configuration, log } }) => {
      const { epoch, chain } = configuration;
      if (!chain.includes(name)) return;
      for (const predecessor of chain.slice(0, chain.indexOf(name))) {
        const other = disks.get(predecessor);
        if (other?.configuration.epoch === epoch && !isSameCommand(other.log[log.length - 1], log.at(-1)))
          return `in epoch ${epoch}, ${name} has an entry ${log.length} that its predecessor ${predecessor} lacks`;
      }
    };
  },
};

const membersAreComplete: Rule<object, Disk> = {
  name: 'a member that has caught up has every committed update',
  source: SOURCE,
  watch({ disks }) {
    return ({
      name,
      disk: {
        configuration: { epoch, joined },
        synced,
        log,
      },
    }) => {
      if (joined[name] !== synced) return;
      for (const [other, { configuration, committed }] of disks)
        if (configuration.epoch <= epoch && committed > log.length)
          return `in epoch ${epoch}, ${name} lacks entry ${committed}, which ${other} has committed`;
    };
  },
};

export const RULES: readonly Rule<object, Disk>[] = [
  monotonic('number of committed updates', SOURCE, 'disk', ({ disk }) => disk.committed),
  updatePropagation,
  membersAreComplete,
];
