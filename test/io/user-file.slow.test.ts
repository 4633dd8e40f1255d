import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { decodeText, UnreadableFile } from '../../src/io/user-file.ts';

const TEXT = '{"label":"Jürgens Büro 卡 👩"}';
const utf16be = (text: string): Buffer => Buffer.from(text, 'utf16le').swap16();

test.for<[how: string, bytes: Buffer]>([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16, as PowerShell redirects', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['big-endian UTF-16', utf16be(`\ufeff${TEXT}`)],
  ['gzip', gzipSync(TEXT)],
  ['gzip of UTF-16', gzipSync(Buffer.from(`\ufeff${TEXT}`, 'utf16le'))],
])('%s is read', ([, bytes]) => {
  expect(decodeText(bytes)).toBe(TEXT);
});

function refusal(bytes: Buffer): UnreadableFile {
  try {
    decodeText(bytes);
  } catch (error) {
    expect(error).toBeInstanceOf(UnreadableFile);
    return error as UnreadableFile;
  }
  throw new Error('Expected a refusal, found a text.');
}

test('damaged gzip files and those that unpack to more than the limit are refused', () => {
  expect(refusal(gzipSync(TEXT).subarray(0, -9)).message).toBe('a gzip file that is cut off or damaged');
  expect(refusal(gzipSync(Buffer.alloc(2 ** 28 + 1), { level: 1 })).message).toBe('more than 256 MiB when unpacked');
});
