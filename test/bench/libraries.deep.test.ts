import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { interleave, pairedRatioText } from '../../bench/programs/interleave.ts';
import { ALL_TASKS } from '../../bench/programs/libraries/sweeps.ts';
import { taskTable } from '../../bench/programs/libraries/table.ts';
import { TASKS } from '../../bench/programs/libraries/tasks.ts';
import { fileOf, MIN_STEPS, trial } from '../../bench/programs/libraries/trial.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { createRandom } from '../../src/stats/random.ts';
import { commandOf } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const taskOf = (name: string) => TASKS.find((task) => task.name === name)!;
const sourceOf = (file: string) =>
  JSON.stringify(new URL(`../../bench/programs/libraries/${file}`, import.meta.url).href);

// In a process of its own: the programs start workers from their TypeScript files.
test.each(ALL_TASKS)(
  'every program of $name delivers the right results',
  (task) => {
    const programs = task.forms.flatMap((form) => Object.keys(form.programs));
    const folder = temporaryFolder({
      'run.mjs': `
        import { ALL_TASKS } from ${sourceOf('sweeps.ts')};
        import { fileOf, MIN_STEPS, trial } from ${sourceOf('trial.ts')};
        const [name, ...programs] = process.argv.slice(2);
        const task = ALL_TASKS.find((one) => one.name === name);
        for (const program of programs) {
          await trial(task, (await import(fileOf(task, program))).default, MIN_STEPS);
          console.log(program);
        }`,
    });
    const { stdout, stderr } = spawnSync(process.execPath, [`${folder}/run.mjs`, task.name, ...programs], {
      encoding: 'utf8',
      timeout: 110_000,
    });
    expect(stdout.trim().split('\n'), stderr).toEqual(programs);
  },
  120_000,
);

test('every form begins with crosscore and has another library to compare', () => {
  for (const task of TASKS)
    for (const { programs } of task.forms) {
      const [ours, ...others] = Object.keys(programs).map((name) => fileOf(task, name).pathname.split('/').at(-1));
      expect(ours).toMatch(/^crosscore/);
      expect(others.length).toBeGreaterThan(0);
      expect(others.filter((name) => name?.startsWith('crosscore'))).toEqual([]);
    }
});

test.each([
  ['swapped', (all: number[]) => all.with(5, 6).with(6, 5), 'result 5 is wrong'],
  ['missing', (all: number[]) => all.slice(0, -1), 'expected 4096 results, found 4095'],
  ['surplus', (all: number[]) => [...all, all.length], 'expected 4096 results, found 4097'],
])('a run with %s results has no speed', async (_case, spoil, message) => {
  const program = async (count: unknown, take: (result: unknown) => void) =>
    spoil([...Array(count).keys()]).forEach(take);
  await expect(trial(taskOf('integers'), program, MIN_STEPS)).rejects.toThrow(message);
});

test.each([
  ['objects', { id: 0, name: 'resize', path: '/images/b.png', ratio: 0.125, done: false }],
  ['strings', 'GET /items/0 '.padEnd(99, 'x')],
  ['buffers', new Uint8Array(2 ** 16).map((_, at) => (at === 60_000 ? 255 : at % 251))],
  ['records', { id: 0, x: 0, y: 0, z: 0 }],
  ['audio', new Float32Array(128).fill(0.5)],
  ['numbers', new Float64Array(1e6)],
  ['requests', 1],
  ['integers-to-worker', 32_767],
  ['slow-items', []],
  ['fast-items', Array.from({ length: 100_000 }, (_, i) => (i === 99_999 ? 0 : Math.sqrt(i + 0.5)))],
])('a wrong result of %s is rejected', (name, result) => {
  expect(taskOf(name).isCorrect(result, 0)).toBe(false);
});

test('each round measures every entry once, in an order that the seed decides', async () => {
  const run = async (seed: number) => {
    const order: string[] = [];
    const values = await interleave([...'abcde'], 4, createRandom(seed), async (entry) => order.push(entry));
    for (const [at, own] of values.entries())
      expect(own.map((nth) => order[nth - 1])).toEqual(Array(4).fill('abcde'[at]));
    return order.join('').match(/.{5}/g)!;
  };
  const rounds = await run(1);
  for (const round of rounds) expect([...round].sort().join('')).toBe('abcde');
  expect(new Set(rounds).size).toBeGreaterThan(1);
  expect(await run(1)).toEqual(rounds);
  expect(await run(2)).not.toEqual(rounds);
});

test('a ratio pairs the values of one round, so that a slow period cancels', () => {
  expect(pairedRatioText([20, 2, 200, 20, 2, 200], [10, 1, 100, 10, 1, 100])).toBe('2.00x (2.00–2.00)');
});

test('a batched peer is compared with batched crosscore, which is faster above 1x', () => {
  const speeds = {
    'crosscore-arrays': 400,
    'post-message-arrays': 200,
    'crosscore-fields': 500,
    msgpackr: 300,
    'post-message-text': 1000,
  };
  const perSecond = new Map(Object.entries(speeds).map(([name, speed]) => [name, Array(9).fill(speed)]));
  const table = taskTable(taskOf('objects'), perSecond).replaceAll(/ \([\d.–]+\)/g, '');
  expect(table).toMatch(/an array \| \d+ \| 0\.00020 \| 2\.00x \|$/m);
  expect(table).toMatch(/as JSON \| \d+ \| 0\.0010 \| 0\.500x \|$/m);
});

test.each([
  [['--only', 'integer'], /did you mean integers\?\n$/],
  [['--seed', 'x'], /^Expected --seed to be a whole number/],
  [['strings'], /^Expected only flags, found 'strings'/],
])('%s: one sentence and exit code 2', (flags, message) => {
  const [program, ...args] = commandOf('bench:libraries');
  const { status, stdout, stderr } = spawnSync(program, [...args, ...flags], { cwd: PROJECT, encoding: 'utf8' });
  expect(stderr).toMatch(message);
  expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
});
