/**
 * Reads the strings of a record. Each is read by itself, because a slice of a longer string keeps all of that in memory.
 * All reads are plain: the caller has acquired the record.
 */

/** Up to this length, passing the characters as arguments is faster than a call into Node.js. */
const MAX_LISTED_LENGTH = 28;

/** An array of character codes for each length. */
const CODES = Array.from({ length: MAX_LISTED_LENGTH + 1 }, (_, length) => Array.from({ length }, () => 0));

export function readLatin1(bytes: Buffer, at: number, length: number): string {
  switch (length) {
    case 1:
      return String.fromCharCode(bytes[at]);
    case 2:
      return String.fromCharCode(bytes[at], bytes[at + 1]);
    case 3:
      return String.fromCharCode(bytes[at], bytes[at + 1], bytes[at + 2]);
    case 4:
      return String.fromCharCode(bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]);
  }
  if (length > MAX_LISTED_LENGTH) return bytes.toString('latin1', at, at + length);
  const codes = CODES[length];
  for (let i = 0; i < length; i++) codes[i] = bytes[at + i];
  return String.fromCharCode.apply(undefined, codes);
}

export function readUtf16(bytes: Buffer, at: number, length: number): string {
  if (length > MAX_LISTED_LENGTH) return bytes.toString('utf16le', at, at + 2 * length);
  const codes = CODES[length];
  for (let i = 0; i < length; i++) codes[i] = bytes[at + 2 * i] | (bytes[at + 2 * i + 1] << 8);
  return String.fromCharCode.apply(undefined, codes);
}

const KEY_SLOT_BITS = 10;
const recentKeys = new Array<string>(2 ** KEY_SLOT_BITS).fill('');

/** As `readLatin1`, but it reuses a recent key, which V8 then need not look up in its table of names. */
export function readKey(bytes: Buffer, at: number, length: number): string {
  if (length > MAX_LISTED_LENGTH) return readLatin1(bytes, at, length);
  let hash = 0;
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ bytes[at + i], 0x9e3779b1);
  const slot = hash >>> (32 - KEY_SLOT_BITS);
  if (!isAt(bytes, at, length, recentKeys[slot])) recentKeys[slot] = readLatin1(bytes, at, length);
  return recentKeys[slot];
}

function isAt(bytes: Buffer, at: number, length: number, text: string): boolean {
  if (text.length !== length) return false;
  for (let i = 0; i < length; i++) if (text.charCodeAt(i) !== bytes[at + i]) return false;
  return true;
}
