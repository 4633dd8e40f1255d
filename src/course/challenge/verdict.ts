/** Decides whether an answer meets the target of its challenge. */
import { times } from '../../io/quantity.ts';
import { isBusy } from '../../results/caveats/disturbance.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { directionOf } from '../../results/values/contest.ts';

/** An answer needs this share of the target's speed. */
const REQUIRED_SHARE = 2 / 3;

export type ChallengeVerdict = 'met' | 'missed' | 'inconclusive';

const VERDICTS = { gain: 'met', loss: 'missed', unclear: 'inconclusive' } as const;
const LEADS = { met: 'Target met', missed: 'Target missed', inconclusive: 'Too noisy to decide' } as const;

/** @param share - the current answer's speed divided by the target's. */
export function challengeVerdict(record: LabResult, share: Figure): ChallengeVerdict {
  const { low, high } = share;
  if (low === null || high === null || isBusy(record)) return 'inconclusive';
  return VERDICTS[directionOf(record, { ...share, low: low / REQUIRED_SHARE, high: high / REQUIRED_SHARE })];
}

/** Returns the sentence of the terminal and the page, without its full stop. */
export function verdictSentence(record: LabResult, share: Figure, target: string): string {
  const speed = `your current answer is ${times(share.estimate)} as fast as ${target}`;
  return `${LEADS[challengeVerdict(record, share)]}: ${speed}; the target is ${times(REQUIRED_SHARE)}`;
}
