import { fromBase64 } from '../../base64.ts';
import { reject, unavailable } from '../unavailable.ts';

/** As much of it as the type stripper and `readUserFile` use. */
const Buffer = unavailable('Buffer', {
  isBuffer: () => false,
  alloc: (length: number) => new Uint8Array(length),
  from: (text: string, encoding?: string) => (encoding === 'base64' ? fromBase64(text) : reject('Buffer.from')),
});

export default {
  Buffer,
  isUtf8(bytes: Uint8Array): boolean {
    try {
      new TextDecoder('utf-8', { fatal: true }).decode(bytes);
      return true;
    } catch {
      return false;
    }
  },
};
