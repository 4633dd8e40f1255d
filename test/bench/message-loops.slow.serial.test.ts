/** The loops for a program's messages on real threads, and the programs that the lab prints. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { EXAMPLES, type ExampleName } from '../../bench/messages/examples.ts';
import { loopFor } from '../../bench/messages/loops.ts';
import { programFor } from '../../labs/ringbuf/own-message/program.ts';
import type { Params, RingSpec } from '../../src/contract.ts';
import { PROJECT, subjectAt } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { median } from '../../src/stats/median.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { SEND_CPU_NS } from './odd-port.ts';

const WAYS = {
  posted: 'bench/peers/post-message.ts',
  transferred: 'bench/peers/_post-message-transfer.ts',
  channel: 'bench/objects/_channel.ts',
  declared: 'bench/objects/_channel-type.ts',
  ring: 'bench/objects/ring.ts',
  odd: 'test/bench/odd-port.ts',
};
type Way = keyof typeof WAYS;
const AT_RATE = { itemsPerSecond: 10_000, burstItems: 1, batchNs: 0, producers: 1 };

async function trialsOf(way: Way, name: ExampleName, params: Params) {
  const subject = await subjectAt(join(PROJECT, WAYS[way]));
  const scenario = await loopFor('batch' in params ? 'stream.ts' : 'load.ts', {
    name,
    source: name,
    shape: EXAMPLES[name].shape,
  });
  expect(scenario.spec.refuses(subject.spec, params)).toBeNull();
  const cpus = Array(params.producers + 1).fill(null);
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel: null }, TIMEOUT_MS);
  try {
    const trials = [await cell.trial(5), await cell.trial(20), await cell.trial(50)];
    const violations = trials.flatMap((threads) => scenario.spec.violations(threads, params, subject.spec));
    const last = trials[2];
    return { violations, consumer: last.at(-1)!, figures: scenario.spec.figures?.(last, params, subject.spec) };
  } finally {
    await cell.close();
  }
}

const CASES: [Way, ExampleName, Params][] = [
  ['posted', 'log-records', { batch: 1, producers: 2 }],
  ['posted', 'log-records', { ...AT_RATE, batchNs: 1e6 }],
  ['transferred', 'buffers', { batch: 1, producers: 1 }],
  ['transferred', 'buffers', { batch: 2, producers: 2 }],
  ['channel', 'log-records', { ...AT_RATE, batchNs: 1e6, producers: 2 }],
  ['channel', 'buffers', { ...AT_RATE, itemsPerSecond: 4000, burstItems: 40 }],
  ['declared', 'small-records', { batch: 50, producers: 1 }],
  ['ring', 'integers', { batch: 50, producers: 2 }],
  ['ring', 'small-records', { ...AT_RATE, burstItems: 20, batchNs: 1e6 }],
  ['ring', 'buffers', { batch: 1, producers: 1 }],
];

test.for(CASES)('%s delivers %s with %o', async ([way, name, params]) => {
  const { violations, consumer } = await trialsOf(way, name, params);
  expect(violations).toEqual([]);
  expect(consumer.ops).toBeGreaterThan(0);
});

test.for([1, 2])('a changed message from %d producers is a violation', async (producers) => {
  const { violations } = await trialsOf('odd', 'log-records', { batch: 1, producers });
  expect(violations.join()).toMatch(/arrived changed/);
});

test('messages that arrive out of order are a violation', async () => {
  const { violations } = await trialsOf('odd', 'integers', { batch: 2, producers: 1 });
  expect(violations.join()).toMatch(/out of order/);
});

// A busy machine only adds to these times, so both bounds are lower ones.
test('the sender’s time has the work of its send', async () => {
  const { figures } = await trialsOf('odd', 'integers', { ...AT_RATE, itemsPerSecond: 1000 });
  expect(figures?.senderCpuNs).toBeGreaterThan(0.9 * SEND_CPU_NS);
});

test('a message’s latency includes the wait for its batch', async () => {
  const { consumer } = await trialsOf('posted', 'integers', { ...AT_RATE, batchNs: 10e6 });
  expect(Math.min(...consumer.samples)).toBeGreaterThan(0);
  expect(median(consumer.samples)).toBeGreaterThan(4.9e6);
});

describe('the printed program', () => {
  const folder = mkdtempSync(join(tmpdir(), 'program-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const url = (path: string): string => JSON.stringify(pathToFileURL(join(PROJECT, path)).href);

  test.for(CASES)('of %s passes %s with %o', async ([way, name, params]) => {
    const { spec } = await subjectAt(join(PROJECT, WAYS[way]));
    const program = programFor(spec as RingSpec, EXAMPLES[name].shape, params);
    const files = program.replaceAll("'crosscore'", url('src/library/index.ts')).split(/^(?=\/\/ )/m);
    const example = `import { EXAMPLES } from ${url('bench/messages/examples.ts')}; const create = EXAMPLES['${name}'].message;`;
    const own = {
      sender: `${example} if (typeof send === 'function') [0, 1].map(create).forEach(send); else sendMany([0, 1].map(create));
        setInterval(() => {}, 1000);`,
      receiver: `${example} import { writeSync } from 'node:fs'; import { isDeepStrictEqual } from 'node:util';
        let count = 0; function handle(message) {
          if (![0, 1].map(create).some((sent) => isDeepStrictEqual(message.slice?.() ?? message, sent))) return;
          if (++count === ${2 * params.producers}) { writeSync(1, 'all'); process.kill(process.pid); }
        }`,
    };
    const names = files.map((text) => /sender|receiver/.exec(text)![0] as keyof typeof own);
    names.forEach(
      (file, at) =>
        void writeFileSync(
          join(folder, `${file}.js`),
          file === 'sender' ? `${files[at]}\n${own.sender}` : `${own.receiver}\n${files[at]}`,
        ),
    );
    const { stdout, stderr } = spawnSync(process.execPath, [`${names[0]}.js`], {
      cwd: folder,
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
    });
    expect(stdout, stderr).toBe('all');
  });
});
