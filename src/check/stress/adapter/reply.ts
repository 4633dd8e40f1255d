/** What a thread of a stress round answers. */
import { reason } from '../../../io/reason.ts';
import { reasonOf } from '../../../user-modules/error-reason.ts';
import { thrownText } from '../../../user-modules/thrown.ts';

export interface Reply {
  readonly shared?: unknown;
  readonly unpinned?: string | null;
  readonly wrong?: string;
  /** Takes the place of `wrong` in shared files, if that quotes a user's error. */
  readonly publicWrong?: string;
}

export function errorReply(who: string, error: unknown): Reply {
  const { text, publicText } = reason`${who} threw ${reasonOf(error, thrownText(error))}`;
  return { wrong: text, publicWrong: publicText };
}
