/** Measures an exercise's chart with two programs in turn: the learner's and, if there is one, the solution. */
import { sampleOtherLoad } from '../machine/environment/other-load.ts';
import { median } from '../stats/median.ts';
import type { LawChart, Submission } from './exercise.ts';
import type { LawCurves } from './law-view.ts';

export async function lawCurves(
  { title, x, y, law, measure, isTimed, beside = [] }: LawChart,
  own: Submission,
  reference: Submission | null,
): Promise<LawCurves> {
  const others = [beside].flat();
  const points = [];
  const loads = [];
  for (const value of x.values) {
    if (isTimed) loads.push((await sampleOtherLoad()) ?? 0);
    const solved = reference && { reference: await measure(reference, value) };
    const point = { x: value, ...solved, own: await measure(own, value) };
    const heights = [];
    for (const other of others) heights.push(await other.measure(own, value));
    points.push({ ...point, beside: heights });
  }
  const measured = points.map(({ x, reference, own }) => ({ x, y: reference ?? own }));
  const texts = { title, x, y, law: law.text, beside: others.map(({ label }) => label) };
  const load = isTimed && { isTimed, otherLoadPct: Math.round(100 * median(loads)) };
  return { ...texts, ...load, points: points.map((point) => ({ ...point, law: law.at(point.x, measured) })) };
}
