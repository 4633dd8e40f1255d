/** The item of the greatest value; of equal ones the first. There must be one. */
export function greatest<T>(items: readonly T[], sizeOf: (item: T) => number): T {
  return items.reduce((best, one) => (sizeOf(one) > sizeOf(best) ? one : best));
}

/** The item of the smallest value; of equal ones the first. There must be one. */
export function smallest<T>(items: readonly T[], sizeOf: (item: T) => number): T {
  return greatest(items, (item) => -sizeOf(item));
}
