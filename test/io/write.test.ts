import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { AtomicFile, updateFile, WriteFailed, writeWhole } from '../../src/io/write.ts';
import { IS_WINDOWS } from '../on-this-system.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'crosscore-write-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function refusal(path: string, content: string | Buffer): string {
  try {
    writeWhole(path, content);
  } catch (error) {
    expect(error).toBeInstanceOf(WriteFailed);
    return (error as Error).message;
  }
  throw new Error('the file was written');
}

test('a file appears with its content, in folders that are made for it, and nothing else does', () => {
  const path = join(folder, 'a', 'b', 'run.json');
  writeWhole(path, 'first');
  updateFile(path, Buffer.from('second'));
  expect(readFileSync(path, 'utf8')).toBe('second');
  expect(readdirSync(join(folder, 'a', 'b'))).toEqual(['run.json']);
});

test('a file that is open for reading is replaced', () => {
  const path = join(folder, 'run.json');
  writeWhole(path, 'old');
  const reader = openSync(path, 'r');
  updateFile(path, 'new');
  expect(readFileSync(reader, 'utf8')).toBe('old');
  closeSync(reader);
  expect(readFileSync(path, 'utf8')).toBe('new');
  expect(readdirSync(folder)).toEqual(['run.json']);
});

test('parts go to the disk as they come, and replace the old file only on commit', () => {
  const path = join(folder, 'table.csv');
  writeWhole(path, 'old');
  const file = new AtomicFile(path, { isUpdate: true });
  file.write('a,');
  file.write('b');
  const contents = () => readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
  expect(contents().sort()).toEqual(['a,b', 'old']);
  expect(readFileSync(path, 'utf8')).toBe('old');
  file.commit();
  expect(contents()).toEqual(['a,b']);
});

test('a file that is discarded, or open when the process exits, leaves nothing', () => {
  const path = join(folder, 'table.csv');
  new AtomicFile(path).discard();
  const module = new URL('../../src/io/write.ts', import.meta.url);
  const program = `const { AtomicFile } = await import('${module}'); new AtomicFile(process.argv[1]).write('a'); process.exit(0);`;
  execFileSync(process.execPath, ['--input-type=module', '-e', program, path]);
  expect(readdirSync(folder)).toEqual([]);
});

test('a file that cannot be written takes its parts, and fails on commit', () => {
  writeFileSync(join(folder, 'file'), '');
  const file = new AtomicFile(join(folder, 'file', 'table.csv'));
  file.write('a');
  expect(() => file.commit()).toThrow(WriteFailed);
});

test('a file where a folder is needed is one sentence', () => {
  writeFileSync(join(folder, 'file'), '');
  expect(refusal(join(folder, 'file', 'run.json'), 'x')).toMatch(/^Cannot write .*run\.json: .* is a file.*; .*\.$/);
  expect(refusal(join(folder, 'file', 'deeper', 'run.json'), 'x')).toContain('is a file, not a folder');
});

test('a folder of the same name is refused and stays as it is', () => {
  mkdirSync(join(folder, 'run.json'));
  expect(refusal(join(folder, 'run.json'), 'x')).toContain('there is a folder of that name');
  expect(readdirSync(folder)).toEqual(['run.json']);
});

/** A command runs with these rights or with a reason why it cannot. */
function attempt(file: string, args: readonly string[]): string | null {
  try {
    execFileSync(file, args, { stdio: 'pipe' });
    return null;
  } catch (error) {
    return (error as Error).message.split('\n')[0];
  }
}

test('a folder that may not be written to is one sentence', ({ skip }) => {
  skip(IS_WINDOWS, 'chmod cannot make a folder read-only on Windows');
  // Root may write anywhere but on a read-only mount, so that is what root tries.
  const mounted = process.getuid?.() === 0 ? attempt('mount', ['-t', 'tmpfs', '-o', 'ro', 'none', folder]) : null;
  if (process.getuid?.() !== 0) execFileSync('chmod', ['555', folder]);
  if (mounted !== null) {
    console.log(`skipped, as no read-only folder can be made: ${mounted}`);
    skip();
  }
  try {
    expect(refusal(join(folder, 'run.json'), 'x')).toMatch(/read-only|may not be written to/);
    expect(readdirSync(folder)).toEqual([]);
  } finally {
    if (process.getuid?.() === 0) execFileSync('umount', [folder]);
    else execFileSync('chmod', ['755', folder]);
  }
});

test('a full disk is one sentence, the old file stays, and no temporary file is left', ({ skip }) => {
  const problem =
    process.getuid?.() === 0
      ? attempt('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'none', folder])
      : 'only root can mount a small file system';
  if (problem !== null) {
    console.log(`skipped, as no small disk can be made: ${problem}`);
    skip();
  }
  try {
    const path = join(folder, 'run.json');
    writeWhole(path, 'old');
    expect(refusal(path, Buffer.alloc(200_000))).toContain('the disk is full');
    expect(readFileSync(path, 'utf8')).toBe('old');
    expect(readdirSync(folder)).toEqual(['run.json']);
  } finally {
    execFileSync('umount', [folder]);
  }
});
