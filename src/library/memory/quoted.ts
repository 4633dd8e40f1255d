/** A value as errors show it: '8' and 8n are not the number 8. */
export function quoted(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  return typeof value === 'bigint' ? `${value}n` : String(value);
}

/** What an object is: `Map`, `AbortSignal`; `Object` for one of the program's own classes. */
export function typeName(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}
