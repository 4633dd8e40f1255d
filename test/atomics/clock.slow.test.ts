import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('a warm loop that polls the clock collects no garbage', () => {
  const program = `
    import { GCProfiler } from 'node:v8';
    import { nowNs } from ${JSON.stringify(import.meta.resolve('../../src/atomics/clock.ts'))};
    function poll() { let mixed = 0; for (let i = 0; i < 1000; i++) mixed ^= nowNs(); return mixed; }
    for (let i = 0; i < 1000; i++) poll();
    const profiler = new GCProfiler();
    profiler.start();
    for (let i = 0; i < 5000; i++) poll();
    process.stdout.write(String(profiler.stop().statistics.length));`;
  const flags = ['--no-concurrent-recompilation', '--input-type=module', '-e', program];
  // The young generation may have been nearly full before.
  expect(Number(execFileSync(process.execPath, flags))).toBeLessThanOrEqual(1);
});
