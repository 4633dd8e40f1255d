import { expect, onTestFinished, test, vi } from 'vitest';
import { writeAll } from '../../src/library/threads/output.ts';

const { writeSync } = vi.hoisted(() => ({ writeSync: vi.fn((_: number, bytes: Buffer) => bytes.length) }));
vi.mock('node:fs', () => ({ writeSync }));

test("on Windows, a console gets a thread's text through a terminal's stream, and a file gets its bytes", () => {
  const written: [number, string][] = [];
  class WriteStream {
    readonly file: number;
    constructor(file: number) {
      this.file = file;
    }
    unref = () => this;
    on = () => this;
    write = (bytes: Buffer) => written.push([this.file, String(bytes)]);
  }
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue({ isatty: (file: number) => file === 1, WriteStream });
  for (const file of [1, 2]) writeAll(file, Buffer.from('5 µs'));
  expect(written).toEqual([[1, '5 µs']]);
  expect(writeSync).toHaveBeenCalledExactlyOnceWith(2, Buffer.from('5 µs'), 0);
});
