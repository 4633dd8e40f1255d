/** A user's file that exports `message`, as a lab gets it. */
import { basename, join } from 'node:path';
import type { Peer, ReplyShape, RequestWay, RingSpec } from '../../contract.ts';
import { PROJECT } from '../../io/paths.mjs';
import { type FoundSubject, kernelFiles, subjectAt } from '../../kernel/registry.ts';
import type { FoundMessage } from '../../user-modules/inspect.ts';
import type { MessageFile, RequestFile } from '../spec.ts';
import { hashOf } from './subjects.ts';

const NO_REPLY = 'A request may have got no reply, or `reply` takes over a second.';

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

export async function requestFile(
  { path, prepared, shape }: FoundMessage,
  reply: ReplyShape,
): Promise<Omit<RequestFile, 'named'>> {
  const found = await Promise.all((await kernelFiles(join(PROJECT, 'bench/requests/ways'))).map(subjectAt));
  const ways = found.map((way) => ({ ...(way as FoundSubject<RequestWay>), hangHint: NO_REPLY }));
  return { name: basename(path), prepared, hash: hashOf(prepared), shape, reply, ways };
}
