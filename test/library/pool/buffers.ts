/** Functions that take and return Buffers. */
import { transfer } from '../../../src/library/pool/transfer.ts';

export default (value: unknown): unknown => value;

export const base64 = (bytes: Buffer): string => bytes.toString('base64');
export const encode = (text: string): Buffer => Buffer.from(text);
export const returnError = (text: string): Error & { output: Buffer } =>
  Object.assign(new Error('failed'), { output: Buffer.from(text) });

export function move(size: number): Buffer {
  const bytes = Buffer.from('x'.repeat(size));
  return transfer(bytes, [bytes.buffer]);
}
