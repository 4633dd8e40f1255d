/** Third-party baselines and calls under their own spelling. Flags, case ids and result files have the name on the left. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['channel(type)', 'channel({ type })'],
  ['counter(threads)', 'counter({ threads })'],
  ['post-message', 'postMessage'],
  ['post-message-transfer', 'postMessage with transfer'],
  ['ringbuf-js', 'ringbuf.js'],
]);

/** Returns what tables, charts and sentences call an algorithm. */
export function subjectName(subject: string): string {
  return SPELLINGS.get(subject) ?? subject;
}
