/** Explains why a user's file, which has loaded once by itself, fails in one of several threads. */
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ExplainedError, type Reason, reason } from '../io/reason.ts';
import { reasonOf } from './error-reason.ts';
import type { Prepared } from './prepare.ts';

const PORT_REMEDY = 'Start the server in another process, or listen on port 0.';
const OTHER_REMEDY = 'Give each thread its own files and locks.';

/** Returns an error's message with its place and, for a port that is taken, with the likely reason. */
export function threadFailure(error: unknown): Reason {
  return isPortTaken(error) ? withReason(error, 'your file') : reasonOf(error);
}

export function loadFailure(error: unknown, { url }: Prepared): ExplainedError {
  return new ExplainedError(withReason(error, basename(fileURLToPath(url))));
}

function withReason(error: unknown, file: string): Reason {
  const { text, publicText } = reasonOf(error);
  const failure = { text: text.replace(/\.$/, ''), publicText };
  const remedy = isPortTaken(error) ? PORT_REMEDY : OTHER_REMEDY;
  return reason`${failure}. Every thread loads ${file}, so its code runs several times at once. ${remedy}`;
}

function isPortTaken(error: unknown): boolean {
  return (error as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE';
}
