/** The graders of replicated stores write some values more than once, so a value cannot stand for its write. */
import { expect, test } from 'vitest';
import type { Replacement } from '../../src/check/seeded-bug.ts';
import { verdictOf } from './variants.ts';

const ACK = "{ type: 'write_ok', in_reply_to: message.msg_id }";

test.each<[string, string, string, Replacement[]]>([
  [
    '8.2',
    'a replica that keeps the old version of an equal value',
    'intersection',
    [['isNewer(version, versions.get(key))', '$& && version.value !== versions.get(key)?.value']],
  ],
  [
    '8.2',
    'a read that ignores the newer version of an equal value',
    'intersection',
    [['isNewer(found, phase.version)', '$& && found.value !== phase.version?.value']],
  ],
  [
    '8.2',
    'a read that skips its write-back after W equal values',
    'new-old inversion',
    [
      ['const isQuery =', '(phase.values ??= []).push(found?.value); $&'],
      [
        'isQuery && options.isLinearizable',
        '$& && phase.values.filter((value) => value === version.value).length < options.writeQuorum',
      ],
    ],
  ],
  [
    '12.1',
    'a follower that compares commands instead of terms',
    'follower',
    [['log[index]?.term !== entry.term', 'JSON.stringify(log[index]?.command) !== JSON.stringify(entry.command)']],
  ],
  [
    '12.1',
    'a leader that skips a write of its current value',
    'deduplication',
    [
      [
        'if (isRequest(message))',
        `if (message.type === 'write' && context.state.values.get(message.key) === message.value) context.send(from, ${ACK}); else $&`,
      ],
    ],
  ],
  [
    '12.2',
    'a head that skips a write of its current value',
    'chain',
    [
      [
        'else append({ client',
        `else if (message.type === 'write' && store.values.get(message.key) === message.value) node.send(from, ${ACK}); $&`,
      ],
    ],
  ],
  [
    '12.3',
    'a replica that skips a write of its current value',
    'writes',
    [
      [
        'else if (isRequest(message))',
        `else if (message.type === 'write' && context.state.store.values.get(message.key) === message.value) context.send(from, ${ACK}); $&`,
      ],
    ],
  ],
])('%s rejects %s', async (id, _, stage, replace) => {
  expect(await verdictOf(id, { replace }, new RegExp(`^${stage}$`))).toMatch(`${stage}: `);
});
