/** Correct programs that differ from the solution must pass. Wrong ones are the `mistakes` of each exercise. */
import { expect, test } from 'vitest';
import type { Replacement } from '../../src/check/seeded-bug.ts';
import { verdictOf } from './variants.ts';

test.for<[string, string, Replacement[]]>([
  ['0.1', 'keeps the next hop count in its state', [['state.hops = token.hops', '$& + 1']]],
  [
    '2.2',
    'tries the workers in turn',
    [
      ['living.length > 0 && ', ''],
      ['living[0]', 'peers[(peers.indexOf(state.lease.holder) + 1) % peers.length]'],
    ],
  ],
  [
    '2.2',
    'gives the first lease to the last worker',
    [['giveLease(context, peers[0])', 'giveLease(context, peers.at(-1))']],
  ],
  [
    '2.2',
    'keeps no state.lease in its workers',
    [
      ["context.setTimer('heartbeat', 100);\n    context.setTimer('write', 100);", '$& context.state = { token: 0 };'],
      [
        'if (message.number >= state.lease.number) state.lease = message;',
        'if (message.holder === context.self) state.token = message.number; else state.token = 0;',
      ],
      ['state.lease.holder === self && context.now() < state.lease.endsMs', 'state.token > 0'],
      ['context.state.lease.number, value', 'context.state.token, value'],
    ],
  ],
  [
    '4.3',
    'returns objects without a prototype',
    [['{ ...own, [self]: own[self] + 1 }', 'Object.assign(Object.create(null), $&)']],
  ],
  ['16.1', 'allows for rounding errors', [['seen < share * requests', 'seen < Math.ceil(share * requests - 1e-9)']]],
  ['2.2', 'relies on fencing alone', [[' && context.now() < state.lease.endsMs', '']]],
  [
    '3.1',
    'doubles its timeout without a limit',
    [
      ["delivered: '' }", "delivered: '', tries: 0 }"],
      ['state.acknowledged++;', '$& state.tries = 0;'],
      ['String(number), RESEND_MS', '$& * 2 ** context.state.tries++'],
    ],
  ],
  [
    '3.1',
    'acknowledges cumulatively, in a format of its own',
    [
      ["{ type: 'ack', number: message.number }", "{ type: 'want', next: state.delivered.length }"],
      ['message.number !== state.acknowledged', 'message.next <= state.acknowledged'],
    ],
  ],
  [
    '3.1',
    'has all letters in flight at once',
    [
      [
        '      sendLetter(context);\n    } else if',
        '      state.acked = {}; for (const number of [...state.text].keys()) context.setTimer(String(number), 0);\n    } else if',
      ],
      [
        'if (message.number === state.delivered.length) state.delivered += message.letter;',
        '(state.early ??= [])[message.number] = message.letter; while (state.early[state.delivered.length]) state.delivered += state.early[state.delivered.length];',
      ],
      ['if (message.number !== state.acknowledged) return;', 'state.acked[message.number] = true; return;'],
      [
        'if (Number(name) === context.state.acknowledged)',
        'context.state.acknowledged = Number(name); if (!context.state.acked[name])',
      ],
    ],
  ],
  ['3.1', 'has a short timeout with jitter', [['String(number), RESEND_MS', 'String(number), 201, 300']]],
  [
    '3.1',
    'polls with one periodic timer',
    [
      ['state.text = message.text;', "$& context.setTimer('tick', 50);"],
      ['context.setTimer(String(number), RESEND_MS)', 'context.state.dueMs = context.now() + RESEND_MS'],
      [
        'if (Number(name) === context.state.acknowledged)',
        "const { state } = context; context.setTimer('tick', 50); if (state.acknowledged < state.text.length && context.now() >= state.dueMs)",
      ],
    ],
  ],
  [
    '7.1',
    'reports only direct dependencies',
    [
      ['b.values.includes(a.value)', 'b.values.at(-1) === a.value'],
      ['a.values.includes(b.value)', 'versions[a.values.length] !== b.value'],
    ],
  ],
  ['9.2', 'doubles its timeout without a limit', [['`, OVERDUE_MS', '$& + context.now()']]],
  [
    '9.2',
    'has no field for its neighbours',
    [
      ['{ neighbours: numbers', '{ links: numbers'],
      ['{ neighbours, known', '{ links: neighbours, known'],
    ],
  ],
  [
    '10.1',
    'forgets the name of a removed item',
    [
      [
        'return { ...items, removed };',
        'return { added: Object.fromEntries(Object.entries(items.added).filter(([tag]) => !removed[tag])), removed };',
      ],
    ],
  ],
  [
    '10.1',
    'returns objects without a prototype',
    [['return { ...items, removed };', 'return Object.assign(Object.create(null), items, { removed });']],
  ],
  [
    '11.3',
    'answers each prepare only once',
    [
      [
        '< disk.promised) return;\n        disk.promised = message.ballot;\n        context',
        '<= disk.promised) return;\n        disk.promised = message.ballot;\n        context',
      ],
    ],
  ],
  [
    '11.3',
    'rejects a low ballot, so that the proposer can skip ahead',
    [
      [
        'return;\n        disk.promised = message.ballot;\n        context',
        "return context.send(from, { type: 'nack', seen: disk.promised });\n        disk.promised = message.ballot;\n        context",
      ],
      ["case 'propose':", "case 'nack': while (disk.ballot + 10 < message.seen) disk.ballot += 10; break; $&"],
    ],
  ],
  [
    '11.3',
    'counts the messages that it gets',
    [['switch (message.type)', 'context.state.count = (context.state.count ?? 0) + 1; $&']],
  ],
  ['11.3', 'gives p2 lower ballots than p1', [['Number(proposer.slice(1))', '9 - $&']]],
  [
    '3.1',
    'cancels its timers',
    [
      ['state.acknowledged++;', 'context.cancelTimer(String(state.acknowledged)); $&'],
      ['if (Number(name) === context.state.acknowledged) ', ''],
    ],
  ],
  ['15.2', 'updates the gauge when it is read', [['return (gauge.depthTimesMs +', 'changeDepth(gauge, nowMs, 0); $&']]],
  ['15.2', 'divides by the service time', [['(servedPerS * mostMs) / 1000', 'mostMs / (1000 / servedPerS)']]],
  ['16.1', 'compares shares, not counts', [['seen < share * requests', 'seen / requests < share']]],
])('%s accepts a program that %s', async ([id, , replace]) => {
  expect(await verdictOf(id, { replace })).toBe('pass');
});
