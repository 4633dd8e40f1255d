import type { ShownTable } from '../results/values/shown-table.ts';

/** A longer name of a machine may be broken, so that its column stays narrow. */
const MAX_UNBROKEN_NAME = 12;
export const NO_BREAK_SPACE = '\u00a0';

/** Keeps a short name such as `Zen 5` on one line, also in the head of its speedups. */
export function withUnbrokenNames(table: ShownTable): ShownTable {
  const names = table.heads.filter(
    (head, at) => table.columns[at].series !== undefined && head.length <= MAX_UNBROKEN_NAME,
  );
  const longestFirst = names.toSorted((a, b) => b.length - a.length);
  const heads = table.heads.map((head) => {
    const name = longestFirst.find((own) => head.includes(own));
    return name === undefined ? head : head.replace(name, () => name.replaceAll(' ', NO_BREAK_SPACE));
  });
  return { ...table, heads };
}
