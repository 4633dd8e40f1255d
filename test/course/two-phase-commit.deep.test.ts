/** The grader of exercise 7.4 accepts other designs and rejects subtle bugs, and its chart and tables show what the papers say. */
import { expect, test } from 'vitest';
import program from '../../labs/distributed/txn/exercises/7.4-two-phase-commit/solution.ts';
import { runStage } from '../../src/course/climb.ts';
import { type Variant, verdictOf } from './variants.ts';

// After the loader's hooks, which resolve `crosscore/exercise`.
const { default: exercise } = await import('../../labs/distributed/txn/exercises/7.4-two-phase-commit/exercise.ts');
const { SAGA } = await import('../../labs/distributed/txn/exercises/7.4-two-phase-commit/measurements.ts');

/** No acks: participants in doubt poll on a periodic timer, and the coordinator logs only decisions. */
const POLLING = {
  'of the coordinator': `
    const finish = (c, id, outcome) => {
      if (!c.disk.has(id)) c.disk.set(id, outcome);
      const open = c.state.get(id);
      c.state.delete(id);
      if (!open) return;
      c.send(open.from, { type: c.disk.get(id), in_reply_to: open.msg_id });
      for (const to of open.participants) c.send(to, { type: c.disk.get(id), tx: id });
    };
    return {
      init(c) { c.disk ??= new Map(); c.state = new Map(); },
      onMessage(c, from, m) {
        if (m.type === 'transaction') {
          if (c.disk.has(m.id)) return c.send(from, { type: c.disk.get(m.id), in_reply_to: m.msg_id });
          if (!c.state.has(m.id)) c.setTimer(m.id, 1000);
          c.state.set(m.id, { yes: new Set(), ...c.state.get(m.id), ...m, from });
          for (const to of m.participants) c.send(to, { type: 'vote?', tx: m.id });
          return;
        }
        const open = c.state.get(m.tx);
        if (!open) { finish(c, m.tx, 'aborted'); return c.send(from, { type: c.disk.get(m.tx), tx: m.tx }); }
        if (!m.ok) finish(c, m.tx, 'aborted');
        else if (open.yes.add(from).size === open.participants.length) finish(c, m.tx, 'committed');
      },
      onTimer: (c, id) => finish(c, id, 'aborted'),
    };`,
  'of a participant': `
    return {
      init(c) { c.disk ??= { votes: new Map(), doubts: new Set() }; c.setTimer('tick', 250); },
      onMessage(c, from, { type, tx }) {
        const { votes, doubts } = c.disk;
        if (type === 'aborted') { doubts.delete(tx); return database.abort(tx); }
        if (type === 'committed') return doubts.delete(tx) && database.commit(tx);
        if (!votes.has(tx) && votes.set(tx, database.prepare(tx)).get(tx)) doubts.add(tx);
        c.send(from, { type: 'vote', tx, ok: votes.get(tx) });
      },
      onTimer(c) {
        for (const tx of c.disk.doubts) c.send('coordinator', { type: 'vote', tx, ok: true });
        c.setTimer('tick', 250);
      },
    };`,
};

const RECOVERY = "for (const id of context.disk.keys()) decide(context, id, 'aborted');";
const RETRANSMIT = 'if (entry.unacknowledged.size > 0) context.resetTimer(id, TIMEOUT_MS);';
const PARTICIPANT_END = '} satisfies NodeProgram<undefined';
const UNLOGGED_ABORT: [string, string] = [
  "finish(c, m.tx, 'aborted'); return c.send(from, { type: c.disk.get(m.tx),",
  "return c.send(from, { type: c.disk.get(m.tx) ?? 'aborted',",
];
const changed = (...replace: [string, string][]): Variant => ({ replace });

test.each<[string, Variant]>([
  ['polling instead of acks', { holes: POLLING }],
  ['the longest timeouts', changed(['TIMEOUT_MS = 200', 'TIMEOUT_MS = 1000'])],
  [
    'the fastest retransmission, and a second vote after a crash',
    changed(
      ['resetTimer(id, TIMEOUT_MS)', 'resetTimer(id, 50)'],
      [
        RECOVERY,
        `for (const [id, { outcome, unacknowledged }] of context.disk) {
          if (outcome) { decide(context, id, outcome); continue; }
          context.state.set(id, { voters: new Set(unacknowledged) });
          for (const node of unacknowledged) context.send(node, { type: 'prepare', id });
          context.setTimer(id, TIMEOUT_MS);
        }`,
      ],
      ['if (waiting)', 'if (waiting?.client)'],
    ),
  ],
])('accepts %s', async (_, variant) => {
  expect(await verdictOf('7.4', variant)).toBe('pass');
});

test.each<[string, Variant, RegExp]>([
  ['always aborting', changed(["decide(context, id, 'committed')", "decide(context, id, 'aborted')"]), /could commit/],
  ['a short timeout', changed(['TIMEOUT_MS = 200', 'TIMEOUT_MS = 70']), /^duplicates: .*could commit/],
  ['a long timeout', changed(['context.setTimer(id, TIMEOUT_MS)', 'context.setTimer(id, 3000)']), /no reply/],
  [
    'waiting for the timeout after a no',
    changed(["'no') decide(context, id, 'aborted')", "'no') return"]),
    /two round/,
  ],
  ['asking every node', changed(['of message.participants)', 'of context.peers)']), /not one of its participants/],
  ['preparing again', changed(['if (!log.has(id)) log', "if (log.get(id) !== 'prepared') log"]), /a second time/],
  ['committing again', changed(["log.get(id) === 'prepared')", "log.get(id) !== 'aborted')"]), /a second time/],
  [
    'answering only the first request',
    changed(['if (entry?.outcome) decide(context, id, entry.outcome);', '']),
    /no reply/,
  ],
  [
    'acknowledging only once',
    changed(["if (log.get(id) === 'prepared')", "if (log.get(id) === 'committed') return; $&"]),
    /still sends/,
  ],
  [
    'giving up after 100 retransmissions',
    changed([RETRANSMIT, 'entry.tries = (entry.tries ?? 0) + 1; if (entry.tries < 100) $&']),
    /still holds/,
  ],
  [
    'forgetting a transaction after the last ack',
    changed(
      [
        'entry!.unacknowledged.delete(from);',
        'entry?.unacknowledged.delete(from) && entry.unacknowledged.size === 0 && context.disk.delete(id) && context.cancelTimer(id);',
      ],
      ['entry!.outcome === null', 'entry?.outcome === null'],
    ),
    /no reply|Atomicity/,
  ],
  [
    'committing after a long timeout',
    changed(
      ["if (type === 'prepare') {", '$& context.setTimer(id, 30_000);'],
      [
        PARTICIPANT_END,
        "onTimer({ disk }, id) { if (disk.get(id) === 'prepared') { database.commit(id); disk.set(id, 'committed'); } }, $&",
      ],
    ),
    /Atomicity/,
  ],
  [
    'aborting what is prepared after a restart',
    changed([
      'context.disk ??= new Map();\n    },',
      "context.disk ??= new Map(); for (const [id, was] of context.disk) if (was === 'prepared') { database.abort(id); context.disk.set(id, 'aborted'); } },",
    ]),
    /Atomicity/,
  ],
  [
    'forgetting finished transactions in a restart',
    changed([
      'context.disk ??= new Map();\n    },',
      "context.disk = new Map([...(context.disk ?? [])].filter(([, was]) => was === 'prepared')); },",
    ]),
    /a second time|still holds/,
  ],
  [
    'remembering an abort that overtakes its prepare only until a restart',
    changed(
      ['context.disk ??= new Map();\n    },', 'context.state = new Set(); $&'],
      ["if (type === 'prepare') {", '$& if (context.state.has(id)) return;'],
      ["log.set(id, type === 'commit'", 'if (!log.has(id)) context.state.add(id); else $&'],
    ),
    /^late prepare: .*still holds/,
  ],
  [
    'leaving undecided transactions alone after a restart',
    changed(
      [RECOVERY, 'for (const [id, { outcome }] of context.disk) if (outcome) decide(context, id, outcome);'],
      [
        'if (entry?.outcome) decide(context, id, entry.outcome);',
        "if (entry && (entry.outcome || !entry.isLive)) decide(context, id, 'aborted');",
      ],
      ['entry!.outcome === null', 'entry.outcome === null && context.state.has(id)'],
      ['const entry = context.disk!.get(id);', '$& if (entry) entry.isLive = context.state.has(id);'],
    ),
    /^coordinator crashes: .*still holds/,
  ],
  ['a presumed abort that a repeated request overturns', { holes: POLLING, replace: [UNLOGGED_ABORT] }, /Atomicity/],
  [
    'polling that a restart ends',
    {
      holes: POLLING,
      replace: [
        [
          'c.disk ??= { votes: new Map(), doubts: new Set() }; c.setTimer',
          'if (c.disk) return; c.disk = { votes: new Map(), doubts: new Set() }; c.setTimer',
        ],
      ],
    },
    /still holds/,
  ],
  [
    'a presumed abort that is not logged, with participants that remember theirs',
    {
      holes: POLLING,
      replace: [
        UNLOGGED_ABORT,
        [
          'doubts.delete(tx); return database.abort(tx);',
          'if (!doubts.delete(tx)) return; votes.set(tx, false); return database.abort(tx);',
        ],
      ],
    },
    /^overtaken messages: .*Atomicity/,
  ],
  [
    'a log of only the latest decisions',
    {
      holes: POLLING,
      replace: [['const open = c.state.get(id);', 'if (c.disk.size > 256) c.disk.delete([...c.disk.keys()][0]); $&']],
    },
    /^long history: .*Atomicity/,
  ],
  [
    'a timeout that each repeated request restarts',
    changed(['if (entry) return;', 'if (entry) return entry.outcome || context.resetTimer(id, TIMEOUT_MS);']),
    /^silent participant: .*still holds/,
  ],
  [
    'a second vote after a crash, without a timeout',
    changed(
      [
        RECOVERY,
        `for (const [id, { outcome, unacknowledged }] of context.disk) {
          if (!outcome) context.state.set(id, { voters: new Set(unacknowledged), isSecond: true });
          context.setTimer(id, 0);
        }`,
      ],
      ['if (waiting)', 'if (waiting?.client)'],
      [
        "onTimer: (context, id) => decide(context, id, 'aborted'),",
        `onTimer(context, id) {
          const open = context.state.get(id);
          if (!open?.isSecond) return decide(context, id, 'aborted');
          for (const node of open.voters) context.send(node, { type: 'prepare', id });
          context.setTimer(id, TIMEOUT_MS);
        },`,
      ],
    ),
    /^silent participant: .*still holds/,
  ],
  ['a timeout a little too short', changed(['TIMEOUT_MS = 200', 'TIMEOUT_MS = 180']), /^slow vote: .*could commit/],
  [
    'a backoff of up to 8 s',
    changed([
      'resetTimer(id, TIMEOUT_MS)',
      'resetTimer(id, (entry.waitMs = Math.min(8000, 2 * (entry.waitMs ?? 100))))',
    ]),
    /^unreachable participant: .*still holds/,
  ],
  [
    'timer names that are split at a colon',
    changed(
      ['context.setTimer(id,', "context.setTimer('vote:' + id,"],
      ['context.resetTimer(id,', "context.resetTimer('ack:' + id,"],
      [
        'onTimer: (context, id) => decide(',
        "onTimer: (context, name, id = name.split(':')[1]) => context.disk.has(id) && decide(",
      ],
    ),
    /'a:b/,
  ],
  [
    'refusing all transactions after a restart',
    changed(
      ['context.disk ??= new Map();\n    },', 'context.state = context.disk !== null; $&'],
      ['database.prepare(id) ?', '!context.state && database.prepare(id) ?'],
    ),
    /could commit .*'fresh'/,
  ],
  ['a flood', changed(['resetTimer(id, TIMEOUT_MS)', 'resetTimer(id, 0.5)']), /messages/],
  ['a wrong id', changed(['database.prepare(id)', 'database.prepare(message)']), /needs the id/],
  ['no program', { holes: { 'of a participant': '' } }, /must return a node program/],
])('rejects %s', async (_, variant, diagnosis) => {
  // The command shows a grader's plain Error as a diagnosis too.
  expect(await verdictOf('7.4', variant).catch(String)).toMatch(diagnosis);
});

const submission = { path: '', program };
const rowsOf = async (nth: number) => await exercise.tables![nth].rows(submission);

test("locks are held for the coordinator's downtime, and not at all by a saga", async () => {
  const { x, law, measure, beside } = exercise.chart!;
  for (const downMs of x.values) {
    expect((await measure(submission, downMs)) - law.at(downMs, [])).toBe(15);
    expect(await [beside!].flat()[0].measure(submission, downMs)).toBe(0);
  }
});

test('only a crash of the coordinator before its decision blocks the others', async () => {
  expect((await rowsOf(0)).map((row) => row.slice(1))).toEqual([
    ['aborted', '200 ms'],
    ['committed', '20 ms'],
    ['aborted', '10,015 ms'],
    ['committed', '20 ms'],
  ]);
});

test('a saga gives up isolation, and ends right only with idempotent compensation', async () => {
  expect((await rowsOf(1)).map((row) => row.slice(1).map((cell) => Number.parseInt(cell, 10) > 0))).toEqual([
    [true, false, false],
    [false, true, false],
    [false, true, true],
  ]);
  expect(await runStage(exercise.rungs[0], SAGA)).toMatchObject({ verdict: 'fail' });
});

test('commit wait takes twice the bound, and orders all timestamps exactly if the bound holds', async () => {
  expect(await rowsOf(2)).toEqual([
    ['0 ms', '0 ms', '10 of 25'],
    ['1 ms', '2 ms', '6 of 25'],
    ['2 ms', '4 ms', '3 of 25'],
    ['3 ms', '6 ms', '1 of 25'],
    ['4 ms', '8 ms', '0 of 25'],
    ['8 ms', '16 ms', '0 of 25'],
  ]);
});
