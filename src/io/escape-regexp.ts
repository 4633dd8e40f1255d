/** Returns a pattern that matches exactly this text. Node.js 22 lacks `RegExp.escape`. */
export function escapeRegExp(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
}
