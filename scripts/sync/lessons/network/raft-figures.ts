/** The worked examples of Raft's rules, by the name of their file. */
import { drawMessages } from '../messages.ts';
import { drawLogs, type Snapshot } from './logs.ts';

const FIRST = { term: 1, text: 'x = 1' };
const OLD = { term: 1, text: 'x = 2' };
const RIVAL = { term: 2, text: 'x = 3' };
const NO_OP = { term: 3, text: 'no-op' };

type Log = Snapshot['logs'][number];

function log(node: string, entries: Log['entries'], commitIndex = 1): Log {
  return { node, entries, commitIndex };
}

export const RAFT_DIAGRAMS: Readonly<Record<string, string>> = {
  '11-election': drawMessages(
    ['n1', 'n2', 'n3'],
    [
      { lane: 0, note: 'leads term 1, is cut off', isFault: true },
      { lane: 1, note: 'times out, votes for itself' },
      [1, 2, 'request vote, term 2'],
      [2, 1, 'granted'],
      { lane: 1, note: 'leads with 2 of 3 votes' },
      [1, 2, 'heartbeat, term 2'],
    ],
  ),
  '11-restriction': drawLogs([
    {
      caption: 'Leader n1 crashes. n3 would vote for n2, but n2 not for n3',
      logs: [log('n1', [FIRST, OLD], 2), log('n2', [FIRST, OLD], 2), log('n3', [FIRST])],
    },
  ]),
  '11-repair': drawMessages(
    ['leader n2, with terms 1 1 2 2', 'follower n1, with terms 1 1 1'],
    [
      [0, 1, 'append after index 4, term 2'],
      [1, 0, 'no: index 4 is missing'],
      [0, 1, 'append after index 3, term 2'],
      [1, 0, 'no: index 3 has term 1'],
      [0, 1, 'append after index 2, term 1'],
      [1, 0, 'yes: the log is now 1 1 2 2'],
    ],
  ),
  '11-overwritten': drawLogs([
    {
      caption: 'n1 leads term 3, copies its old x = 2 to n2, and crashes',
      logs: [log('n1', [FIRST, OLD]), log('n2', [FIRST, OLD]), log('n3', [FIRST, RIVAL])],
    },
    {
      caption: 'n3 has the higher last term, wins term 4, and replaces it',
      logs: [log('n1', [FIRST, OLD]), log('n2', [FIRST, RIVAL]), log('n3', [FIRST, RIVAL])],
    },
  ]),
  '11-commit': drawLogs([
    {
      caption: 'n1 also copies an entry of term 3, so n3 can no longer win',
      logs: [log('n1', [FIRST, OLD, NO_OP], 3), log('n2', [FIRST, OLD, NO_OP], 3), log('n3', [FIRST, RIVAL])],
    },
  ]),
};
