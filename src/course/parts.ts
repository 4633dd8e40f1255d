/** How far a learner is with an exercise that has parts. The course's page imports this, so it needs no Node.js. */
import { listed } from '../io/counted.ts';
import type { RungResult } from './climb.ts';
import type { Exercise } from './exercise.ts';
import { TODO } from './hole-marker.ts';

export type Parts = Exercise['parts'];
export type StageStatus = 'passed' | 'failed' | 'not started' | 'inconclusive' | 'not tried';

export interface Stage {
  readonly name: string;
  readonly status: StageStatus;
}

const STATUSES = { pass: 'passed', fail: 'failed', unknown: 'inconclusive' } as const;

/** A stage of a part is not started if it has reached a hole that is still open. */
export function stageOf(parts: Parts, { rung: name, outcome }: Pick<RungResult, 'rung' | 'outcome'>): Stage {
  const isOpen = outcome.verdict === 'fail' && outcome.sentence.includes(TODO) && isInPart(parts, name);
  return { name, status: isOpen ? 'not started' : STATUSES[outcome.verdict] };
}

/** The stages that were tried. A file that does not load has none. */
export function stagesOf(parts: Parts, results: readonly RungResult[]): Stage[] {
  return results.filter(({ trials }) => trials > 0).map((result) => stageOf(parts, result));
}

/**
 * Returns clauses such as "Part 1 of 2 is right" and "Part 2 is not started". There are none if all parts are right,
 * or if a stage that they share has failed, because that failure may lie in any of them.
 */
export function partClauses(parts: Parts = [], stages: readonly Stage[]): string[] {
  if (stages.some(({ name, status }) => status === 'failed' && !isInPart(parts, name))) return [];
  const statusOf = (name: string): StageStatus => stages.find((stage) => stage.name === name)?.status ?? 'not tried';
  const states = parts.map((part) => partState(part.map(statusOf)));
  if (states.every((state) => state === 'right')) return [];
  const clauses: string[] = [];
  for (const wanted of ['right', 'wrong', 'unfinished', 'not started']) {
    const numbers = states.flatMap((state, at) => (state === wanted ? String(at + 1) : []));
    if (numbers.length === 0) continue;
    const [noun, verb] = numbers.length === 1 ? ['Part', 'is'] : ['Parts', 'are'];
    const ofAll = clauses.length === 0 ? ` of ${parts.length}` : '';
    clauses.push(`${noun} ${listed(numbers)}${ofAll} ${verb} ${wanted}`);
  }
  return clauses;
}

/** The clauses as sentences, or an empty text. */
export function partsHeadline(parts: Parts, stages: readonly Stage[]): string {
  return partClauses(parts, stages)
    .map((clause) => `${clause}.`)
    .join(' ');
}

function partState(statuses: readonly StageStatus[]): 'right' | 'wrong' | 'unfinished' | 'not started' | 'unknown' {
  if (statuses.every((status) => status === 'passed')) return 'right';
  if (statuses.includes('failed')) return 'wrong';
  if (statuses.includes('not started')) return statuses.includes('passed') ? 'unfinished' : 'not started';
  return 'unknown';
}

function isInPart(parts: Parts = [], stage: string): boolean {
  return parts.some((part) => part.includes(stage));
}
