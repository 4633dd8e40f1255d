import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { PROJECT } from '../../../src/io/paths.mjs';
import { callAll } from '../calls.ts';
import { ended, start } from '../lab-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'crosscore-nemesis-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const started = (...args: string[]) => start('nemesis', ...args, '--timeout', '600', '--out', folder);
const eventsOf = (stdout: string) =>
  stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

function fileWith(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** A protocol whose handler is on line 3. */
const handling = (name: string, code: string) =>
  fileWith(
    name,
    `export default { consistency: 'linearizable', tolerates: [], program: () => ({ init() {},
      onMessage(node: any, from: string, request: any) {
        ${code}
      } }) };`,
  );

test('protocols pass, by name and from a file with the example of the guide', async () => {
  const guide = readFileSync(join(PROJECT, 'docs/guide/replication.md'), 'utf8');
  const mine = fileWith('mine.ts', guide.split('```ts\n')[1].split('```')[0]);
  const { code, stdout, stderr } = await ended(started('raft', mine, '--seeds', '30', '--json'));
  expect(code, stderr).toBe(0);
  expect(stderr).toMatch(/^ok {3}raft: linearizable in 30 seeds \(3 to 5 replicas, [\d,]+ operations\)$/m);
  const [ofRaft, ofMine] = stderr
    .replace(/\s+/g, ' ')
    .split(/ok \S+:/)
    .slice(1);
  expect(ofRaft).toMatch(
    /Available during outages \(crash, partition, send-only, receive-only\).* Not exercised: amnesia, disk/,
  );
  expect(ofMine).toMatch(/NOT available during outages \(crash\).* Not exercised: amnesia, administer/);
  expect(eventsOf(stdout).at(-1)).toEqual({ type: 'result', verdicts: ['pass', 'pass'], interrupted: false });
});

test("a violation of one of the protocol's own rules is shrunk too", async () => {
  const { code, stderr } = await ended(started('raft', '--bug', 'commits-old-term', '--json'));
  expect([code, stderr]).toEqual([4, expect.stringMatching(/The invariant[\s\S]*Shrunk to \d replicas/)]);
});

test('a seeded bug is shrunk and drawn, and the printed command repeats it', async () => {
  const first = await ended(started('raft', '--bug', 'leader-reads-locally', '--json'));
  expect(first.code, first.stderr).toBe(4);
  expect(first.stderr).toMatch(/not linearizable[\s\S]*Shrunk to \d replicas[\s\S]*→ to, ← from/);
  const { failure } = eventsOf(first.stdout)[1];
  expect(failure.faults).not.toEqual([]);
  expect(readFileSync(failure.page, 'utf8')).toContain('<svg');
  const again = await ended(started(...failure.command.split(' -- ')[1].split(' '), '--json'));
  expect(eventsOf(again.stdout)[1]).toMatchObject({ seeds: 1, failure });
});

test.for([
  ['throws', "console.log('look'); throw new Error('oh');", /throws\.ts:3: oh[\s\S]*\n {2}log: look[\s\S]*--seed 1\n/],
  ['exits', 'process.exit(0);', /exits\.ts: it ends the program/],
  ['silent', '', /still cannot write and\s+read/],
  ['strays', "node.send('nobody', { type: 'hi' });", /Expected a node of the network, found 'nobody'/],
] as const)('a program that %s fails with a sentence', async ([name, text, sentence]) => {
  const { code, stdout } = await ended(started(handling(`${name}.ts`, text)));
  expect([code, stdout]).toEqual([4, expect.stringMatching(sentence)]);
});

test('an endless loop is stopped, and no pass', async () => {
  const { code, stdout } = await ended(start('nemesis', handling('loops.ts', 'for (;;);'), '--timeout', '2'));
  expect(stdout).toMatch(/loops\.ts(:\d)?: this is still running after 2 s/);
  expect(code).toBe(/loops\.ts:\d/.test(stdout) ? 4 : 5); // a starved profiler finds no line
});

test('Ctrl-C reports the finished seeds', async () => {
  const command = started('abd', '--seeds', '1000000000', '--json');
  const ending = ended(command);
  await once(command.stdout!, 'data');
  command.kill('SIGINT');
  const { code, stdout } = await ending;
  expect(code).toBe(130);
  expect(eventsOf(stdout).at(-1)).toMatchObject({ interrupted: true });
});

test('a file that is no protocol is a usage error', async () => {
  const wrong = fileWith('wrong.ts', "export default { program() {}, consistency: 'strong' };");
  for (const [path, sentence] of [
    [wrong, /^wrong\.ts: expected consistency to be one of .*, found strong\.\n$/],
    [
      fileWith(
        'outage.ts',
        "export default { program() {}, consistency: 'sequential', tolerates: [], availableDuring: ['fire'] };",
      ),
      /^outage\.ts: expected availableDuring to be a list of crash, /,
    ],
    [fileWith('syntax.ts', '\nexport default {{'), /^syntax\.ts:2: /],
  ] as const)
    expect(await ended(started(path))).toMatchObject({ code: 2, stderr: expect.stringMatching(sentence) });
});

test('invalid command lines say what to do', () => {
  const cases = [
    [['nemesis', 'rafd'], 'did you mean raft?'],
    [['nemesis', 'absent.ts'], 'There is no file'],
    [['nemesis', '--bug', 'x'], '--bug needs one protocol'],
    [['nemesis', 'raft', '--bug', 'x'], 'commits-old-term'],
    [['nemesis', '--seeds', '0'], 'a whole number from 1'],
    [['maelstrom', 'lin-kv'], 'Give a workload and the command'],
    [['maelstrom', 'linkv', 'x'], 'did you mean lin-kv?'],
    [['maelstrom', 'g-counter', 'x'], 'g-counter is not supported. crosscore has echo'],
    [['maelstrom', 'node'], 'Give one protocol or file'],
  ] as const;
  expect(callAll(cases.map(([call]) => call))).toMatchObject(
    cases.map(([, text]) => ({ code: 2, stderr: expect.stringContaining(text) })),
  );
});
