import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { decodeText, readText, UnreadableFile } from '../../src/io/user-file.ts';
import { temporaryFolder } from '../temporary-folder.ts';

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

test.for<[what: string, bytes: Buffer, cause: RegExp]>([
  ['Windows-1252', Buffer.from('{"label":"Jürgen"}', 'latin1'), /not valid UTF-8/],
  ['Windows-1252 in the last byte', Buffer.from('café', 'latin1'), /not valid UTF-8/],
  ['UTF-16 that is cut off', Buffer.from(`\ufeff${TEXT}`, 'utf16le').subarray(0, -1), /not valid UTF-16/],
  ['UTF-16 without a mark', Buffer.from('{"label":"a"}', 'utf16le'), /without a byte-order mark/],
  ['an archive', Buffer.from('PK\x03\x04\x14\x00\x00\x00', 'latin1'), /binary data/],
])('%s is refused, not read with wrong letters', ([, bytes, cause]) => {
  expect(refusal(bytes)).toMatchObject({ message: expect.stringMatching(cause), fix: 'save it as UTF-8' });
});

test('where Windows-1252 is allowed, Unicode keeps its meaning, and a mark rules out Windows-1252', () => {
  const decode = (bytes: Buffer) => decodeText(bytes, { allowsWindows1252: true });
  const text = 'gut – größer als 5 €';
  const ofExcel = Buffer.from('gut \x96 größer als 5 \x80', 'latin1');
  for (const bytes of [ofExcel, Buffer.from(text), Buffer.from(`\ufeff${text}`, 'utf16le')])
    expect(decode(bytes)).toBe(text);
  expect(() => decode(Buffer.concat([Buffer.from('\ufeff'), ofExcel]))).toThrow(/not valid UTF-8/);
});

test('a handout is read without its byte-order mark, and an invalid one is named', () => {
  const folder = temporaryFolder({ 'marked.md': '\ufeff# Title' });
  writeFileSync(join(folder, 'ansi.md'), '# Café', 'latin1');
  expect(readText(join(folder, 'marked.md'))).toBe('# Title');
  expect(() => readText(join(folder, 'ansi.md'))).toThrow(/ansi\.md: .*not valid UTF-8/);
});

test('damaged gzip files and those that unpack to more than the limit are refused', () => {
  expect(refusal(gzipSync(TEXT).subarray(0, -9)).message).toBe('a gzip file that is cut off or damaged');
  expect(refusal(gzipSync(Buffer.alloc(2 ** 25 + 1), { level: 1 })).message).toBe(
    'more than the limit of 32 MiB when unpacked',
  );
});
