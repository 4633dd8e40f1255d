/** The rules of Junqueira, Reed & Serafini, Zab, 2011. */
import type { Command } from '../kv.ts';
import { firstFor, type Rule } from '../rule.ts';
import { viewRules } from './_views.ts';

interface Disk {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly history: readonly Command[];
}

interface State {
  readonly role: string;
  readonly applied: number;
}

const PAPER = 'Junqueira, Reed & Serafini 2011';

const oneLeader: Rule<State, Disk> = {
  name: 'an epoch has at most one leader',
  source: `${PAPER}, phase 1`,
  watch() {
    const leaders = new Map<number, string>();
    return ({ name, state, disk: { currentEpoch } }) => {
      if (state.role !== 'leading') return;
      const first = firstFor(leaders, currentEpoch, name);
      if (first !== name) return `${first} and ${name} both lead epoch ${currentEpoch}`;
    };
  },
};

export const RULES: readonly Rule<State, Disk>[] = [
  oneLeader,
  ...viewRules<Disk>({
    view: 'epoch',
    sources: {
      normal: `${PAPER}, phases 2 and 3`,
      change: `${PAPER}, phases 1 and 2`,
      safety: `${PAPER}, primary integrity`,
    },
    joined: ({ acceptedEpoch }) => acceptedEpoch,
    installed: ({ currentEpoch }) => currentEpoch,
    logOf: ({ history }) => history,
  }),
];
