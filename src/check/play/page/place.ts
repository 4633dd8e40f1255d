/** Of a position such as `src/x.ts:12:9`. */
export function placeOf(position: string): { readonly path: string; readonly line: number } {
  const [, path, line] = /^(.*):(\d+):\d+$/s.exec(position) as RegExpExecArray;
  return { path, line: Number(line) };
}
