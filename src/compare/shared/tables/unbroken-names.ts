import type { ShownTable } from '../../../results/values/shown-table.ts';

/** A longer name of a machine may be broken, so that its column stays narrow. */
const MAX_UNBROKEN_NAME = 12;
export const NO_BREAK_SPACE = '\u00a0';

/** Keeps the short ones of these names, such as `Zen 5`, on one line wherever they stand in the text. */
export function keepNamesWhole(text: string, names: readonly string[]): string {
  const short = names.filter(({ length }) => length <= MAX_UNBROKEN_NAME).sort((a, b) => b.length - a.length);
  return short.reduce((own, name) => own.replaceAll(name, () => name.replaceAll(' ', NO_BREAK_SPACE)), text);
}

/** Does so in the heads of the sides' columns. */
export function withUnbrokenNames(table: ShownTable): ShownTable {
  const names = table.heads.filter((_, at) => table.columns[at].series !== undefined);
  return { ...table, heads: table.heads.map((head) => keepNamesWhole(head, names)) };
}
