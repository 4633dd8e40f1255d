/** Why a section has no case, where no flag left it out. */
export const TOO_SMALL = 'needs CPUs that this run lacks';

/** A stored reason in today's words. */
export function reasonText(reason: string): string {
  return reason === 'nothing here fits it' ? TOO_SMALL : reason;
}

export const TOO_LONG_TO_SIMULATE = 'it takes too long to simulate, or never ends';
