import { expect, test } from 'vitest';
import { mostMoves, slotBytes } from '../../../src/lab/harness/page-slots.ts';

test.each([4096, 16_384, 65_536])(
  'with pages of %i bytes the slots of a visit and 16 MiB of other regions have Int32 offsets',
  (pageBytes) => {
    const bytesEach = slotBytes(1, pageBytes);
    expect(mostMoves(bytesEach) * bytesEach + 2 ** 24).toBeLessThan(2 ** 31);
    // Each block of a latency run can visit each pair of 149 CPUs.
    expect(mostMoves(bytesEach)).toBeGreaterThan((149 * 148) / 2);
  },
);
