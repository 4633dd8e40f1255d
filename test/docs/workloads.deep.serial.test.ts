/** Each command in the table of docs/guide/workloads.md answers its question with a sentence and a chart or table. */
import { execFile } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { LAUNCHER } from '../../src/cli/terminal/launcher.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const guide = readFileSync(join(PROJECT, 'docs/guide/workloads.md'), 'utf8');
const commands = [...guide.matchAll(/^\| [^|]+\? \| `npm run lab:([\w-]+) -- ([^`]+)` \|$/gm)].map(
  ([, lab, flags]) => ({
    lab,
    flags,
  }),
);

/** What the headline must speak of, by a part of the command. */
const SUBJECTS_OF_ANSWERS = [
  ['rwlocks --section vs-mutex', /mutex\(\)/],
  ['counters --section vs-mutex', /\blocked\b/],
  ['message.js', /postMessage/],
  ['sockets', /producers.* on two sockets/],
  ['producer-work', /\bwork \d/],
  ['fairness', /least served/],
  ['vs-post-message', /postMessage/],
  ['--section producers', /producers?/],
  ['scaling', /producers?/],
  ['thinkNs', /\bthink time \d/],
  ['barriers --param workNs', /\bwork \d/],
  ['insideNs', /critical section 200 ns, think time 2 µs/],
  ['dataLines', /\bdata lines?\b/],
  ['locks=', /\b64 locks/],
  ['--capacity', /\bslots\b/],
  ['workNs', /\bwork \d/],
  ['messageBytes', /mpmc-mutex/],
  ['itemsPerSecond', /median latency|is saturated/],
] as const;

test('the guide has a command for each question', () => {
  expect(commands).toHaveLength(SUBJECTS_OF_ANSWERS.length);
});

test.for(commands)('lab:$lab $flags', { timeout: 6 * TIMEOUT_MS }, async ({ lab, flags }) => {
  const out = mkdtempSync(join(tmpdir(), 'crosscore-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  // Only the ends of a range: each value takes seconds.
  const words = flags.replace('..', ',').split(' ');
  await promisify(execFile)(process.execPath, [LAUNCHER, 'lab', lab, ...words, '--quick', '--out', out]);
  const [file] = globSync(join(out, '*', '*.json'));
  const [, speaksOf] = SUBJECTS_OF_ANSWERS.find(([name]) => `${lab} ${flags}`.includes(name)) ?? [];
  expect(speaksOf).toBeDefined();
  const { headline } = readResult(readFileSync(file, 'utf8'));
  expect(headline).toMatch(speaksOf as RegExp);
  const [opening] = readFileSync(file.replace(/json$/, 'html'), 'utf8').split('<section');
  // On a busy machine every ring may saturate, which leaves no latency to draw.
  if (!headline.includes('saturated')) expect(opening).toMatch(/<figure|<table/);
});
