/** Where the commands tell a newcomer to start: the list of labs, a lab's own help, and the list of commands. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labHelp } from '../../../src/cli/lab/help.ts';
import lab from '../../../src/cli/lab/lab.ts';
import { fromCaller } from '../../../src/cli/terminal/caller-folder.ts';
import { findLabs } from '../../../src/lab/find.ts';
import { FUNCTION_LAB } from '../../../src/lab/function/lab.ts';
import { named, scalingCounts, sectionFor } from '../../../src/lab.ts';
import { plannedFor } from '../../lab/invented-experiments.ts';
import { printed } from '../../on-this-system.ts';
import { askForHelp } from '../../release/commands.ts';
import { outputOf } from '../in-process.ts';

const labs = await findLabs();
const unwrapped = (text: string) => text.replaceAll(/\s+/g, ' ');
const helpOf = async (...words: string[]) => unwrapped(await outputOf(lab, ...words, '--help'));

test('the list has the main labs first, and every other lab under a heading of its own', async () => {
  const blocks = (await outputOf(lab)).split('\n\n');
  const [main, others] = blocks.map((block) => [...block.matchAll(/lab:(\S+)/g)].map(([, name]) => name));
  expect(main).toEqual(['ringbuf', 'locks', 'counters', 'barriers', 'speedup']);
  expect([...main, ...others].sort()).toEqual([...labs.keys(), 'function'].sort());
  expect(blocks[1]).toMatch(/^Other labs:\n/);
});

test.for([...labs.values()])('the help of $name has its question', async ({ name, question }) => {
  const help = await helpOf(name);
  expect(help).toContain(question);
  expect(help).toMatch(new RegExp(`Examples: .* ${name} --quick`));
  expect(help).toContain(printed('npm run lab -- --help'));
});

test('the help of function has its question, its own flags, and an example whose file exists', async () => {
  const help = await helpOf('function');
  for (const text of [FUNCTION_LAB.question, '--export']) expect(help).toContain(text);
  const files = [...help.matchAll(/function (\S+\.js) --quick/g)].map(([, file]) => fromCaller(file));
  expect(files.filter((file) => existsSync(file))).toHaveLength(1);
});

test('a parameter appears once, with its default and meaning, unless it is derived or tunes an algorithm', async () => {
  const help = await helpOf('ringbuf');
  expect(help).toContain(' itemsPerSecond=100000 offered load ');
  expect(help.match(/ capacitySlots=\d+ /g)).toEqual([' capacitySlots=1024 ']);
  expect(help).not.toMatch(/seesAll|insideNs/);
  expect(await helpOf('locks')).not.toMatch(/threads=|spins=/);
});

const examples = [...labs.values()].flatMap(({ name, examples = [] }) => examples.map((args) => `${name} ${args}`));

test.for(examples)('the example "%s" has cases to measure on two CPUs', async (example) => {
  const { plan } = await plannedFor(example.split(' '), { coresPerL3: 2 }, ['--pin', 'cores']);
  expect(plan.sections.flatMap(({ cells }) => cells).length).toBeGreaterThan(1);
  expect(await helpOf(example.split(' ')[0])).toContain(printed(`npm run lab -- ${example}`));
});

test("a user's lab gets its help without declaring anything for it", async () => {
  const question = 'What does sharding gain?';
  const section = { id: 'adding', title: 'Additions', question, scenario: 'add', subjects: named('striped') };
  const sections = [sectionFor('counter', section)];
  const help = await labHelp({ name: 'sharding', title: 'Sharding', question, threads: scalingCounts(1), sections });
  for (const text of [question, 'thinkNs=0', printed('npm run lab -- sharding --quick')]) expect(help).toContain(text);
});

test("with a user's file in place of a lab, the help has the shared flags", async () => {
  expect(await helpOf('./absent.js')).toBe(await helpOf());
  expect(await helpOf()).toContain('--thorough');
});

const CALLS = ['', 'lab ringbif', 'lab ringbuf', 'lab:ringbuf', 'help lab RingBuf', 'lab function', 'lab -h function'];
const [commands, unknown, ringbuf, alias, helpWord, ownFunction, flagFirst] = askForHelp(
  CALLS.map((call) => ['src/cli/main.ts', ...call.split(' ').filter(Boolean)]),
);

test("every way to ask for a lab's help gets the same text", () => {
  expect(ringbuf).toEqual({ exitCode: 0, stdout: expect.stringContaining('itemsPerSecond'), stderr: '' });
  expect([alias, helpWord, flagFirst]).toEqual([ringbuf, ringbuf, ownFunction]);
});

test('the help of an unknown lab is an error that suggests a name', () => {
  expect(unknown).toEqual({ exitCode: 2, stdout: '', stderr: expect.stringContaining('did you mean ringbuf?') });
});

test("the commands begin with those of the three uses, and end with the maintainers' tools", () => {
  const groups = commands.stdout
    .split('\n\n')
    .map((block) => [...block.matchAll(/^ {2}([a-z:]+) {2,}/gm)].map(([, name]) => name))
    .filter((names) => names.length > 0);
  expect(groups.slice(0, 3).map(([first]) => first)).toEqual(['lab', 'suite', 'exercise']);
  expect(groups.at(-1)).toEqual(['selfcheck:stats', 'mutants', 'kernels']);
});
