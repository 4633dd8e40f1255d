import { expect, test, vi } from 'vitest';
import { isTurnDue, takeTurn } from '../../src/library/waiting/turns.ts';

test('the event loop has its turn after half a millisecond, however long an item takes', async () => {
  let now = process.uptime() * 1000;
  const clock = vi.spyOn(process, 'uptime').mockImplementation(() => now / 1000);
  for (const itemMs of [0.0001, 0.02, 0.1, 0.2, 0.4]) {
    await takeTurn();
    const since = now;
    do now += itemMs;
    while (!isTurnDue());
    expect(now - since, `${itemMs} ms`).toBeGreaterThanOrEqual(0.49);
    expect(now - since, `${itemMs} ms`).toBeLessThan(0.65 + itemMs);
  }
  clock.mockRestore();
});
