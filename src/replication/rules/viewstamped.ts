/** The rules of Liskov & Cowling, Viewstamped Replication Revisited, 2012. */
import type { Command } from '../kv.ts';
import type { Rule } from '../rule.ts';
import { type State, viewRules } from './_views.ts';

interface Disk {
  readonly view: number;
  readonly normalView: number;
  readonly log: readonly Command[];
}

const PAPER = 'Liskov & Cowling 2012';

export const RULES: readonly Rule<State, Disk>[] = viewRules({
  view: 'view',
  sources: { normal: `${PAPER}, §4.1`, change: `${PAPER}, §4.2`, safety: `${PAPER}, §8.1` },
  joined: ({ view }) => view,
  installed: ({ normalView }) => normalView,
  logOf: ({ log }) => log,
});
