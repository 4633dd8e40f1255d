/** A difference between runs gets no verdict if the CPU time that its case lost to other programs could explain it. */
import { distortionOf } from '../results/caveats/disturbance.ts';
import type { Judged } from '../stats/judge-runs.ts';
import { median } from '../stats/median.ts';
import type { Occurrence } from './match-cells.ts';

/** @param sides - the case's runs on the two sides. */
export function allowForDisturbance(judged: Judged, sides: readonly (readonly Occurrence[])[], floor: number): Judged {
  const ratio = judged.evidence.test?.ratio.estimate;
  if (ratio === undefined || judged.verdict === 'inconclusive' || judged.verdict === 'same') return judged;
  const distortion = Math.max(...sides.map((runs) => median(runs.map(({ cell }) => distortionOf(cell)))));
  if (distortion === 1 || Math.max(ratio, 1 / ratio) > distortion * (1 + floor)) return judged;
  return { ...judged, verdict: 'inconclusive', obstacle: 'machine' };
}
