import { createHash } from 'node:crypto';

/**
 * 12 hex digits that stand for an id of the machine, its boot or its batch system. Salted by `what`, they differ from a plain
 * hash, which other programs may publish.
 */
export function saltedId(what: 'machine' | 'boot' | 'series', id: string): string {
  return createHash('sha256').update(`crosscore/${what}/1:${id}`).digest('hex').slice(0, 12);
}
