/** What a search has exercised, and what it has not. */
import { listed } from '../io/counted.ts';
import { FAULT_KINDS, type FaultKind } from '../replication/nemesis.ts';
import { OUTAGES, type OutageKind } from '../replication/outage.ts';
import type { Trial } from '../replication/trial.ts';

/** Of one seed. */
export interface Exercised {
  readonly replicas: number;
  readonly faults: readonly FaultKind[];
  readonly outage: Trial['outage'];
}

export interface Coverage {
  /** The cluster sizes, in ascending order. */
  readonly replicas: readonly number[];
  readonly faults: readonly FaultKind[];
  /** The outages during which the clients always succeeded, and those during which they did not. */
  readonly availableDuring: readonly OutageKind[];
  readonly unavailableDuring: readonly OutageKind[];
  /** The most replicas that an outage affected. */
  readonly maxDown: number;
}

export const NO_COVERAGE: Coverage = {
  replicas: [],
  faults: [],
  availableDuring: [],
  unavailableDuring: [],
  maxDown: 0,
};

/** The simulator has no such faults. */
const NEVER = ['disk corruption', 'clock drift', 'Byzantine faults'];

export function extended(coverage: Coverage, { replicas, faults, outage }: Exercised): Coverage {
  const stalled = (kind: OutageKind): boolean =>
    coverage.unavailableDuring.includes(kind) || (outage?.kind === kind && !outage.isAvailable);
  const tried = (kind: OutageKind): boolean => coverage.availableDuring.includes(kind) || outage?.kind === kind;
  return {
    replicas: [...new Set([...coverage.replicas, replicas])].sort((a, b) => a - b),
    faults: FAULT_KINDS.filter((kind) => coverage.faults.includes(kind) || faults.includes(kind)),
    availableDuring: OUTAGES.filter((kind) => tried(kind) && !stalled(kind)),
    unavailableDuring: OUTAGES.filter(stalled),
    maxDown: Math.max(coverage.maxDown, outage?.down ?? 0),
  };
}

export function coverageText({ faults, availableDuring, unavailableDuring, maxDown }: Coverage): string {
  const outages = (kinds: readonly OutageKind[]): string => `outages (${kinds.join(', ')})`;
  const untried = OUTAGES.filter((kind) => ![...availableDuring, ...unavailableDuring].includes(kind));
  const missing = [
    ...FAULT_KINDS.filter((kind) => !faults.includes(kind)),
    ...(untried.length > 0 ? [outages(untried)] : []),
    ...NEVER,
  ];
  const down = maxDown > 1 ? `up to ${maxDown} replicas` : 'one replica';
  return [
    `Faults: ${faults.join(', ') || 'none'}.`,
    availableDuring.length > 0 && `Available during ${outages(availableDuring)} of ${down}.`,
    unavailableDuring.length > 0 &&
      `NOT available during ${outages(unavailableDuring)} of ${down}; list them in availableDuring to make that a failure.`,
    `Not exercised: ${listed(missing)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
