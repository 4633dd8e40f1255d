/** A user's file that exports `message`, as a lab gets it. */
import { basename } from 'node:path';
import type { Peer, RingSpec } from '../../contract.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import type { FoundMessage } from '../../user-modules/inspect.ts';
import type { MessageFile } from '../spec.ts';
import { hashOf } from './subjects.ts';

/** @param subjects - all that the lab knows. */
export function messageFile(
  { path, prepared, shape }: FoundMessage,
  subjects: readonly FoundSubject[],
): Omit<MessageFile, 'named'> {
  const ways = subjects
    .filter((found): found is FoundSubject<RingSpec> => found.spec.kind === 'ring' && found.spec.messages !== undefined)
    .map((found) => {
      // The producers load the user's file, which may do anything to their threads.
      const peer: Peer = { ...(found.spec.peer as Peer), isolation: 'visit' };
      return { ...found, spec: { ...found.spec, peer } };
    });
  return { name: basename(path), prepared, hash: hashOf(prepared), shape, ways };
}
