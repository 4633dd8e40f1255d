/** How a learner's file marks a hole that is still open. The course's page imports this, so it needs no Node.js. */

/** Begins the error of a hole that is still open. */
export const TODO = 'TODO ';
/** What a stub has instead of a hole. */
export const OPEN_HOLE: RegExp = new RegExp(`throw new Error\\('${TODO}.*$`, 'gm');

/** Returns the line of the first open hole, or `null`. A hole that is commented out is not open. */
export function firstOpenHole(text: string): number | null {
  const index = text.split('\n').findIndex((line) => line.trimStart().search(OPEN_HOLE) === 0);
  return index < 0 ? null : index + 1;
}
