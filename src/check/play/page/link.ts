/** The page's address: `#program/schedule`. */
export interface Link {
  readonly program: string;
  readonly schedule: string;
}

export function linkText({ program, schedule }: Link): string {
  return `#${encodeURIComponent(program)}/${schedule}`;
}

const WRITE_AFTER_MS = 100;
let timer = 0;

/** Not at each step: a browser takes milliseconds for it, and refuses after a few hundred. */
export function showLink(link: Link): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => {
    try {
      history.replaceState(null, '', linkText(link));
    } catch {} // refused: the next step writes it again
  }, WRITE_AFTER_MS);
}

/** Null: the address has no schedule, or has been cut. */
export function readLink(hash: string): Link | null {
  const [program, schedule] = hash.replace(/^#/, '').split('/');
  try {
    return schedule === undefined ? null : { program: decodeURIComponent(program), schedule };
  } catch {
    return null;
  }
}
