/** Creating a format takes far longer than using it. */
let countFormat: Intl.NumberFormat | undefined;

/** `1 round`, `12,345 rounds`. For regular plurals. */
export function counted(value: number, word: string): string {
  countFormat ??= new Intl.NumberFormat('en');
  return `${countFormat.format(value)} ${word}${value === 1 ? '' : 's'}`;
}

/** `1`, `0 and 1`, `0, 2 and 1`. */
export function listed(items: readonly (string | number)[]): string {
  if (items.length < 2) return items.join('');
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** As `listed`, but `a and 4 others` if there are more than `max` names. */
export function listedUpTo(names: readonly string[], max: number): string {
  return names.length > max ? `${names[0]} and ${names.length - 1} others` : listed(names);
}
