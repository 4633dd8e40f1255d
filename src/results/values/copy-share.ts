/** Copying as a share of all the work that threads have to do, from 0 to 1. */
export function copyShare(copyNs: number, computeNs: number): number {
  return copyNs / (copyNs + computeNs);
}
