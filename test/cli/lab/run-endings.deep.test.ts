/** Runs of the lab from the outside: what is on disk and on the streams when they end early or badly. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PROJECT } from '../../../src/kernel/registry.ts';
import { storedRun } from '../../results/stored.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { tinyRing } from '../../tiny-ring.ts';
import { commandOf, ended, runLab, startLab } from '../lab-process.ts';
import { mountDisk } from '../mount-disk.ts';
import { resultIn, SHORT } from './short-run.ts';

test('Ctrl-C ends a run with 130, keeps finished cells and says so; the record is valid and marked incomplete', async () => {
  const out = temporaryFolder();
  const lab = startLab(...SHORT, '--out', out);
  const end = ended(lab);
  lab.stderr?.on('data', (text: string) => {
    if (/[1-9]\d % done/.test(text)) process.kill(-lab.pid!, 'SIGINT'); // as a terminal does: to the whole group
  });
  const { code, stdout, stderr } = await end;
  expect(stderr).toContain('kept');
  expect(stdout).toContain('Interrupted');
  expect(code).toBe(130);
  const { complete, cells } = resultIn(out);
  expect(complete).toBe(false);
  expect(cells.some(({ trials }) => trials.length > 0)).toBe(true);
});

test('Ctrl-C ends a series with 130; each run keeps its finished cells in a file of its own, with one series id', async () => {
  const out = temporaryFolder();
  const lab = startLab(...SHORT, '--runs', '2', '--out', out);
  const end = ended(lab);
  lab.stderr?.on('data', (text: string) => {
    if (/[3-9]\d % done/.test(text)) process.kill(-lab.pid!, 'SIGINT');
  });
  const { code, stdout, stderr } = await end;
  expect(stderr).toContain('kept');
  expect(stdout).toMatch(/Run 1: .*\.html\nRun 2: .*\.html\n$/);
  expect(code).toBe(130);
  const files = readdirSync(join(out, 'ringbuf')).filter((name) => name.endsWith('.json'));
  const records = files.map((name) => storedRun(readFileSync(join(out, 'ringbuf', name), 'utf8')));
  expect(records).toHaveLength(2);
  expect(new Set(records.map(({ seriesId }) => seriesId)).size).toBe(1);
  for (const { complete, cells } of records) {
    expect(complete).toBe(false);
    expect(cells.some(({ trials }) => trials.length > 0)).toBe(true);
  }
});

test('a reader of events that goes away ends the run early; what was measured is on disk', async () => {
  const out = temporaryFolder();
  const lab = startLab(...SHORT, '--json', '--out', out);
  lab.stdout?.once('data', () => lab.stdout?.destroy());
  const { stderr } = await ended(lab);
  expect(stderr).not.toMatch(/EPIPE|Error|\n\s+at /);
  const { complete } = resultIn(out);
  expect(complete).toBe(false);
});

test('rings that throw or lose items do not end the run: exit code 4, the error and the broken invariant in the record', async () => {
  const jsOnly = "backends: ['js'],";
  const subjects = temporaryFolder({
    'ring-throws.ts': tinyRing({
      name: 'ring-throws',
      onPush: "if (value > 1000) throw new Error('out of cheese');",
      descriptor: jsOnly,
    }),
    'ring-loses.ts': tinyRing({
      name: 'ring-loses',
      onPush: 'if (value % 1000 === 999) return true;',
      descriptor: jsOnly,
    }),
  });
  const out = temporaryFolder();
  const names = 'spsc-lamport,ring-throws,ring-loses';
  const { code, stdout, stderr } = await runLab(
    ...[
      'ringbuf',
      '--quick',
      '--verbose',
      '--backend',
      'js',
      '--pin',
      'none',
      '--subjects',
      names,
      '--also',
      subjects,
      '--out',
      out,
    ],
  );
  expect(code, stderr).toBe(4);
  const { cells, complete } = resultIn(out);
  const cell = (name: string) => cells.find(({ subject }) => subject === name)!;
  expect(complete).toBe(true);
  expect(cell('spsc-lamport')).toMatchObject({ checks: { invariantsHeld: true, details: [] } });
  expect(cell('spsc-lamport').trials.length).toBeGreaterThan(0);
  expect(cell('ring-throws').error).toMatch(/^Thread 0 \(produce\) failed: Error \(ring-throws\.ts:\d+\)$/);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('out of cheese');
  expect(cell('ring-throws').trials).toEqual([]);
  expect(cell('ring-loses').checks.invariantsHeld).toBe(false);
  expect(cell('ring-loses').checks.details.join()).toMatch(/lost/);
  const row = (name: string) => stdout.split('\n').find((line) => line.trimStart().startsWith(name));
  expect(row('ring-loses')).toMatch(/broken/);
  expect(row('ring-loses'), 'a broken cell has no score').not.toMatch(/faster|slower|\d\.\d/);
  expect(row('ring-throws')).toMatch(/no result/);
});

test('a full disk takes the files, not the table; exit code 2', async ({ skip }) => {
  const disk = mountDisk('size=8k');
  if ('reason' in disk) return skip(disk.reason);
  const { code, stdout, stderr } = await runLab(...SHORT, '--out', disk.folder);
  expect(code).toBe(2);
  expect(stdout).toMatch(/^ *spsc-lamport +\d/m);
  expect(stderr.trimEnd().split('\n').at(-1)).toMatch(/\.json: .*full/);
  // The first blocks may have fitted.
  const folder = join(disk.folder, 'ringbuf');
  for (const name of readdirSync(folder))
    expect(JSON.parse(readFileSync(join(folder, name), 'utf8'))).toMatchObject({ complete: false });
});

test('a reader of stderr that goes away changes nothing', async () => {
  const out = temporaryFolder();
  const lab = startLab(...SHORT, '--out', out);
  lab.stderr?.once('data', () => lab.stderr?.destroy());
  const { code, stdout } = await ended(lab);
  expect(code).toBe(0);
  expect(stdout).toContain('Report: ');
  expect(resultIn(out).complete).toBe(true);
});

test.skipIf(process.platform !== 'linux')(
  `a full disk under stderr changes nothing${process.platform === 'linux' ? '' : ' (skipped: there is no /dev/full)'}`,
  () => {
    const out = temporaryFolder();
    const command = [...commandOf('lab'), ...SHORT, '--out', out].map((word) => `'${word}'`).join(' ');
    expect(spawnSync('sh', ['-c', `${command} 2> /dev/full`], { cwd: PROJECT }).status).toBe(0);
    expect(resultIn(out).complete).toBe(true);
  },
);

const hasTerminal = process.platform === 'linux' && spawnSync('script', ['--version']).status === 0;

test.skipIf(!hasTerminal)(
  `a terminal of unknown width gets a whole table, and no escape codes with NO_COLOR${hasTerminal ? '' : ' (skipped: no program `script`)'}`,
  () => {
    const command = [...commandOf('lab'), ...SHORT, '--out', temporaryFolder()].map((word) => `'${word}'`).join(' ');
    const inTerminal = (env: Record<string, string>) =>
      spawnSync('script', ['-qec', command, '/dev/null'], {
        cwd: PROJECT,
        encoding: 'utf8',
        env: { PATH: process.env.PATH, TERM: 'xterm', ...env },
      }).stdout;
    const plain = inTerminal({ NO_COLOR: '1' });
    expect(plain).toMatch(/^ *spsc-lamport +\d/m);
    expect(plain).not.toContain('\x1b');
    expect(inTerminal({})).toContain('\x1b[');
  },
);
