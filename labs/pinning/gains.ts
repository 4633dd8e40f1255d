import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { farthest, pairsAt } from './places.ts';

/**
 * Threads on separate cores against the first of these placements that the section has.
 * @param oneCpuCause - why the threads are slower on one CPU.
 */
export function byPlacement(section: string, oneCpuCause?: string): TakeawaySpec[] {
  return (['one CPU', 'compact', 'unpinned'] as const).map((place) => ({
    ...(place === 'unpinned' && { notModelled: 'thread migration' }),
    ...(place === 'one CPU' && oneCpuCause !== undefined && { cause: oneCpuCause }),
    figures: (found) =>
      pairsAt(found, section, [farthest(found), place])
        .flatMap(({ over, under }) => found.figure(over, under))
        .slice(0, 1),
  }));
}
