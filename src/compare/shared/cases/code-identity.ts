/** Decides whether two cases ran the same code, by the most exact hashes that both files have. */
import { CALIBRATED_PAUSE_NS } from '../../../kernel/pause-calibration.ts';
import { pauseNsOf } from '../../../results/values/pause-time.ts';
import type { Occurrence } from './cases.ts';

/** The hashes of a subject or a scenario. */
interface PartCode {
  readonly imported: string;
  readonly used?: string | undefined;
}

export interface CaseCode {
  readonly subject: PartCode;
  readonly scenario: PartCode;
  readonly kernel?: string | undefined;
  /** Only of WebAssembly on real threads. */
  readonly pause?: { readonly isCalibrated: boolean; readonly fitsCalibration: boolean };
}

/** A pause of fixed loads that was this close to the calibrated time gave the same results. */
const MAX_PAUSE_RATIO = 1.15;

/** Returns `null` for files without hashes. */
export function caseCode({ cell, record }: Occurrence): CaseCode | null {
  const { subjectCodeHash, scenarioCodeHash, usedCode, backend } = cell;
  if (!subjectCodeHash || !scenarioCodeHash) return null;
  return {
    subject: { imported: subjectCodeHash, used: usedCode?.subject },
    scenario: { imported: scenarioCodeHash, used: usedCode?.scenario },
    kernel: usedCode?.kernel,
    ...(backend === 'wasm' && !cell.simulated && { pause: pauseOf({ cell, record }) }),
  };
}

function pauseOf({ cell, record }: Pick<Occurrence, 'cell' | 'record'>): NonNullable<CaseCode['pause']> {
  const isCalibrated = record.pauseNs !== undefined;
  const ratio = (pauseNsOf(record, 'wasm') ?? 0) / CALIBRATED_PAUSE_NS;
  const neverWaits = cell.threads === 1;
  return { isCalibrated, fitsCalibration: isCalibrated || neverWaits || Math.max(ratio, 1 / ratio) <= MAX_PAUSE_RATIO };
}

export function isSameCode(a: CaseCode, b: CaseCode): boolean {
  // The calibration changes the binary of each kernel that pauses, but not the hashes of its sources.
  if (a.kernel && b.kernel && (a.kernel === b.kernel || !differInCalibration(a, b))) return a.kernel === b.kernel;
  return isSameLoop(a, b) && isSamePart(a.subject, b.subject);
}

export function isSameScenario(a: CaseCode, b: CaseCode): boolean {
  return isSameCode(a, b) || isSameLoop(a, b);
}

function isSameLoop(a: CaseCode, b: CaseCode): boolean {
  const isSamePause = !differInCalibration(a, b) || [a, b].every(({ pause }) => pause?.fitsCalibration);
  return isSamePause && isSamePart(a.scenario, b.scenario);
}

function differInCalibration({ pause: a }: CaseCode, { pause: b }: CaseCode): boolean {
  return a !== undefined && b !== undefined && a.isCalibrated !== b.isCalibrated;
}

function isSamePart(a: PartCode, b: PartCode): boolean {
  return a.used && b.used ? a.used === b.used : a.imported === b.imported;
}
