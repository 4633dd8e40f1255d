/** The model beside the gallery's real machines: its times, its counts, and its ratios of far over near. */
import { duration, shortTimes, twoDigits } from '../../io/quantity.ts';
import type { Registry } from '../../kernel/registry.ts';
import { factorOf } from './agreement.ts';
import { countsOf } from './counts.ts';
import { type CaseError, CLOSE_FACTOR, countErrors, summarizeErrors, timeError } from './errors.ts';
import type { GalleryCase } from './gallery-cases.ts';
import { type ComparedValues, simulateCase } from './records.ts';

export interface ComparedCase extends GalleryCase, ComparedValues {}

/** A simulated trial has about so many operations, within the limits below. */
const TRIAL_OPERATIONS = 500;
const TRIAL_MS = { min: 0.03, max: 0.3 };

/** Leaves out the cases that cannot be simulated. */
export async function* compareGallery(registry: Registry, cases: readonly GalleryCase[]): AsyncGenerator<ComparedCase> {
  for (const measured of cases) {
    const { cell, machine, measuredNs } = measured;
    const trialMs = Math.min(Math.max((TRIAL_OPERATIONS * measuredNs) / 1e6, TRIAL_MS.min), TRIAL_MS.max);
    const simulated = await simulateCase(registry, machine, cell, trialMs);
    if (simulated === null) continue;
    yield {
      ...measured,
      subject: cell.subject,
      simulatedNs: simulated.ns,
      measuredCounts: countsOf(cell.trials),
      simulatedCounts: simulated.counts,
    };
  }
}

/** Returns a head, the errors of the times by benchmark loop and in all, and those of the distance ratios and the counts. */
export function errorTable(cases: readonly ComparedCase[]): string[][] {
  const loops = Map.groupBy(cases, ({ cell }) => `${cell.kind}.${cell.scenario}`);
  const sorted = [...loops].sort(([a], [b]) => a.localeCompare(b));
  return [
    ['benchmark loop', 'error', `within ${CLOSE_FACTOR}x`, 'furthest: simulated, measured'],
    ...sorted.map(([name, group]) => errorRow(name, group.map(timeError), duration)),
    errorRow('all times', cases.map(timeError), duration),
    errorRow('far over near', distanceErrors(cases), shortTimes),
    errorRow('handoffs', countErrors(cases, 'handoffs'), twoDigits),
    errorRow('failed attempts', countErrors(cases, 'failedAttempts'), twoDigits),
  ];
}

function errorRow(name: string, errors: readonly CaseError[], format: (value: number) => string): string[] {
  const { factor, cases, closeCases, furthest } = summarizeErrors(errors);
  const { subject, simulated, measured } = furthest;
  return [
    name,
    factor.toFixed(2),
    `${closeCases} of ${cases}`,
    `${subject}: ${format(simulated)}, ${format(measured)}`,
  ];
}

/** Compares how many times as long a case takes with its CPUs far apart as with them near each other. */
export function distanceErrors(cases: readonly ComparedCase[]): CaseError[] {
  return cases.flatMap((far) => {
    const near = cases.find(({ host, isFar, cell }) => host === far.host && !isFar && cell.id === far.cell.id);
    if (!far.isFar || near === undefined) return [];
    const measured = far.measuredNs / near.measuredNs;
    const simulated = far.simulatedNs / near.simulatedNs;
    return { subject: far.subject, measured, simulated, factor: factorOf(simulated, measured) };
  });
}
