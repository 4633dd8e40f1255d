/** Takeaways that state a factor are right for a gain, a loss and a tie. */
import { expect, test } from 'vitest';
import delegation from '../../labs/delegation/lab.ts';
import speedup from '../../labs/speedup/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { exceededLimits } from '../../src/results/caveats/limits.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';

function run(whole: LabSpec, ids: string[], doing: Parameters<typeof recordOf>[1]) {
  const lab = { ...whole, sections: whole.sections.filter(({ id }) => ids.includes(id)) };
  const record = recordOf(invent(lab, { coresPerL3: 2 }), doing);
  const { headline, takeaways = [] } = conclude(lab, record, subjects);
  return { record, headline, said: takeaways.map(({ answer }) => answer) };
}

/** Two threads take `ns` per row, with noise; one takes 1000. */
const picture = (ns: number, noise = 0) =>
  run(speedup, ['picture'], ({ threads }) =>
    threads === 1 ? { ns: 1000 } : { ns, noise: (block) => (1 + noise) ** (block % 2 ? 1 : -1) },
  );

test('the speedup lab opens with the speedup over one thread, also if it is a loss', () => {
  expect(picture(625).headline).toMatch(/^In WebAssembly, 2 threads compute a picture 1\.60x as fast as one/);
  expect(picture(2000).said[0]).toMatch(/^With shared-index in WebAssembly, 2 threads are 0\.500x as fast as one/);
});

test('a confidence interval that includes 1 is called no significant difference', () => {
  expect(picture(950, 0.3).said[0]).toContain('no significant difference');
  expect(picture(625, 0.01).said[0]).not.toContain('no significant difference');
});

test('a speedup above the number of threads is explained', () => {
  const noisy = picture(490, 0.1);
  expect(noisy.said[0]).toContain('The CPUs allow 2x; the excess is noise');
  expect(noisy.headline).toContain('about 2x as fast');
  expect(picture(400, 0.01).said[0]).toContain('the single thread was slowed down');
});

test('a pool that finishes more work than the CPUs can exceeds its limit', () => {
  const exceeded = (ns: number) => {
    const { record } = run(speedup, ['pool'], () => ({ ns }));
    return record.cells.flatMap((cell) => exceededLimits(cell, record));
  };
  expect(exceeded(385)).toHaveLength(3);
  expect(exceeded(520)).toEqual([]);
});

test('the unit length from which threads pay is a measured one with a significant gain', () => {
  const { headline } = run(speedup, ['unit-length'], ({ threads, params }) => ({
    ns: threads === 1 ? 1000 : params.unitNs >= 10_000 ? 520 : 990,
    noise: (block) => (threads === 1 ? 1 : 1.1 ** (block % 2 ? 1 : -1)),
  }));
  expect(headline).toMatch(/once a unit takes 10 µs in WebAssembly for .*shared-index/);
});

test('a noisy case with long units does not hide the gain with shorter ones', () => {
  const { headline } = run(speedup, ['unit-length'], ({ threads, params }) => ({
    ns: threads === 1 ? 1000 : params.unitNs >= 1000 ? 520 : 1100,
    noise: (block) => (threads > 1 && params.unitNs === 10_000 ? 8 : 1.01) ** (block % 2 ? 1 : -1),
  }));
  expect(headline).toMatch(/once a unit takes 1 µs in WebAssembly for [^;]*shared-index/);
});

test('the spread of the strategies is given at each length', () => {
  const { said } = run(delegation, ['section-length'], ({ subject, params }) => ({
    ns: params.insideNs + (subject.spec.family === 'server' ? 400 : 100),
  }));
  expect(said).toEqual([
    'In WebAssembly, the slowest strategy takes 4.00x as long as the fastest with 0 ns of work before the addition, 2.50x with 100 ns, 1.27x with 1 µs and 1.03x with 10 µs. The measured difference is below 10 % with 10 µs, the longest time tried.',
  ]);
});

test('the spread is negligible from a length on only if a longer one was measured', () => {
  const { said } = run(delegation, ['section-length'], ({ subject, params }) => ({
    ns: params.insideNs + (subject.spec.family === 'server' ? 150 : 100),
  }));
  expect(said[0]).toMatch(/is below 10 % from 1 µs on\.$/);
});
