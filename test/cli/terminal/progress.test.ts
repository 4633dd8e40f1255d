import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Progress } from '../../../src/cli/terminal/progress.ts';

afterEach(() => vi.restoreAllMocks());

test('the time left follows the share of the finished steps, and not the time of an earlier phase', () => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const lines: string[] = [];
  const progress = new Progress({ write: (text: string) => lines.push(text) } as unknown as NodeJS.WriteStream);
  clock.mockReturnValue(60_000);
  progress.end();
  clock.mockReturnValue(70_000);
  progress.step(10, 20, 'even');
  progress.bar(12, 'uneven', 0.25);
  expect(lines).toEqual(['10/20, about 10 s left  even\n', 'Measuring: 25 % done, about 30 s left\n']);
});

test('a pause of the process does not lengthen the time left', () => {
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  const lines: string[] = [];
  const progress = new Progress({ write: (text: string) => lines.push(text) } as unknown as NodeJS.WriteStream);
  for (const [done, ms] of [
    [0, 0],
    [5, 1000],
    [10, 2000],
    [10, 602_000],
    [15, 603_000],
  ]) {
    clock.mockReturnValue(ms);
    progress.step(done, 20, 'case');
  }
  progress.end();
  expect(lines.at(-1)).toBe('15/20, about 1 s left  case\n');
});

test('compiling takes one line in a log', () => {
  const lines: string[] = [];
  const compiling = new Progress({ write: (text: string) => lines.push(text) } as never).compiling();
  for (let built = 1; built <= 20; built++) compiling.step(built, 20, 'kernel');
  compiling.end();
  expect(lines).toHaveLength(1);
});

describe('a bar', () => {
  const ERASE = '\r \x1b[J\r';
  beforeEach(() => {
    for (const name of ['CI', 'NO_COLOR', 'TERM']) vi.stubEnv(name, '');
    return () => vi.unstubAllEnvs();
  });

  function drawnIn(size: Partial<NodeJS.WriteStream>, isPiped: boolean = false) {
    const written: string[] = [];
    const write = (text: string): boolean => written.push(text) > 0;
    const stdout = { isTTY: !isPiped, write } as NodeJS.WriteStream;
    const progress = new Progress({ isTTY: true, ...size, write } as NodeJS.WriteStream, stdout);
    onTestFinished(() => progress.end());
    progress.showBelow(() => ['head', 'row']);
    progress.bar(1, 'Locks: ticket, 2 threads, in WebAssembly', 0.25);
    const lines = stripVTControlCharacters(written[0].replace(ERASE, '')).replaceAll('\r', '').split('\n');
    return { progress, stdout, written, lines };
  }

  test('has the step and the table below it, and the cursor returns to its line', () => {
    const { lines, written } = drawnIn({ columns: 41, rows: 24 });
    expect(lines).toEqual([
      '  ███░░░░░░░░░ 25 %',
      '  Locks: ticket, 2 threads, in',
      '  WebAssembly',
      '',
      'head',
      'row',
    ]);
    expect(written[0].split('\r').at(-1)).toBe('\x1b[A'.repeat(5));
  });

  test.for([
    { columns: 80, rows: 5 },
    { columns: 20, rows: 24 },
    { columns: 2, rows: 1 },
  ])('fits $columns columns and $rows rows, without a part of the table', (size) => {
    const { lines } = drawnIn(size);
    expect(lines).toHaveLength(Math.min(3, size.rows));
    for (const line of lines) expect(line.length).toBeLessThan(size.columns);
  });

  test('is erased once before other output', () => {
    const { stdout, written } = drawnIn({});
    stdout.write('one\n');
    stdout.write('two\n');
    expect(written.slice(1)).toEqual([ERASE, 'one\n', 'two\n']);
  });

  test('is erased at its end, and the next one has no table', () => {
    const { progress, written } = drawnIn({});
    progress.end();
    expect(written[1]).toBe(ERASE);
    progress.bar(0, 'Next', 0);
    expect(written.at(-1)).not.toContain('row');
  });

  test('logs each quarter once, even if the estimate goes back', () => {
    const { progress, written } = drawnIn({ isTTY: false });
    for (const share of [0.31, 0.24, 0.43, 0.5, 0.75, 1]) progress.bar(2, 'case', share);
    expect(written.map((line) => Number(/\d+/.exec(line)))).toEqual([25, 50, 75]);
  });

  test('logs a line every five minutes of a long run', () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    const { progress, written } = drawnIn({ isTTY: false });
    for (const minutes of [4, 6, 7]) {
      clock.mockReturnValue(60_000 * minutes);
      progress.bar(2, 'case', 0.3);
    }
    expect(written).toHaveLength(2);
  });

  test('is one line in a log, and beside a pipe', () => {
    const line = '25 %  Locks: ticket, 2 threads, in WebAssembly';
    expect(drawnIn({ isTTY: false }).written).toEqual(['Measuring: 25 % done\n']);
    expect(drawnIn({}, true).lines).toEqual([line]);
  });
});
