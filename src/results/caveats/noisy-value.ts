/** Tables mark a value with `~` if the ends of its confidence interval are further apart than this factor. */
export const MAX_QUIET_SPAN = 2;

export function hasWideInterval({ low, high }: { readonly low: number | null; readonly high: number | null }): boolean {
  return low !== null && high !== null && high > MAX_QUIET_SPAN * low;
}
