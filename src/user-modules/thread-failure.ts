/** Explains why a user's file, which has loaded once by itself, fails in one of several threads. */
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withPlace } from './error-place.ts';
import type { Prepared } from './prepare.ts';

const PORT_REMEDY = 'Start the server in another process, or listen on port 0.';
const OTHER_REMEDY = 'Give each thread its own files and locks.';

/** Returns an error's message with its place and, for a port that is taken, with the likely reason. */
export function threadFailure(error: unknown): string {
  return isPortTaken(error) ? withReason(error, 'your file') : withPlace(error);
}

export function loadFailure(error: unknown, { url }: Prepared): Error {
  return new Error(withReason(error, basename(fileURLToPath(url))));
}

function withReason(error: unknown, file: string): string {
  const message = withPlace(error).replace(/\.$/, '');
  const remedy = isPortTaken(error) ? PORT_REMEDY : OTHER_REMEDY;
  return `${message}. Every thread loads ${file}, so its code runs several times at once. ${remedy}`;
}

function isPortTaken(error: unknown): boolean {
  return (error as NodeJS.ErrnoException | undefined)?.code === 'EADDRINUSE';
}
