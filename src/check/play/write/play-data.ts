/** Prepares a subject's programs for the page: what Node does once, so that the browser need not compile. */

import type { AnySubject } from '../../../contract.ts';
import { type Prepared, prepared } from '../../explore/prepared.ts';
import type { Site } from '../../explore/thread-code.ts';
import type { Planned } from '../../plan.ts';
import type { Sources } from '../../program.ts';
import type { Context, PlayData, ProgramData } from '../page/data.ts';
import { placeOf } from '../page/place.ts';
import { atCaller } from './monitor-calls.ts';
import { shownPath, sourceFiles } from './source-files.ts';

export type Start = PlayData['start'];

export interface PlanToPlay {
  readonly planned: Planned;
  /** Its number in the subject's plan. */
  readonly index: number;
  readonly sources?: Sources;
  /** As in `Game`. */
  readonly canHang?: boolean;
}

export interface Written {
  readonly data: PlayData;
  /** The source of each function that `data` refers to. */
  readonly advance: readonly string[];
}

/**
 * @param isChecked - the subject is one of the library, whose programs the model checker passes.
 * @throws CompileError if a source is outside the kernel dialect.
 */
export function playData(
  { spec }: { readonly spec: Pick<AnySubject, 'name' | 'title'> },
  plans: readonly PlanToPlay[],
  start?: PlayData['start'],
  isChecked = false,
): Written {
  const sites = numbering<Site>(JSON.stringify);
  const advance = numbering<string>(String);
  const programs = plans.map(({ planned, index, sources, canHang }): ProgramData => {
    const { spurious, crashes, program: given } = planned;
    const { program, codes, identity } = prepared(given, planned, sources);
    return {
      planned: index,
      identity,
      ...(isChecked && planned.expects.length === 0 && { isCorrect: true }),
      ...(canHang && { canHang }),
      ...(spurious && { spurious }),
      ...(crashes && { crashes }),
      ...(given.before && { used: changedWords(given, program) }),
      threads: codes.map((code) => ({
        slots: code.slots,
        sites: code.sites.map(atCaller).map(sites.numberOf),
        advance: advance.numberOf(String(code.advance)),
      })),
    };
  });
  const contexts = numbering<Context>(JSON.stringify);
  const shown = sites.all.map(({ path, functions, calls, ...site }) => ({
    ...site,
    context: contexts.numberOf({ path: shownPath(path), functions, calls: calls.map(shownCall) }),
  }));
  const { name: subject, title } = spec;
  const files = sourceFiles(sites.all);
  const data = { subject, title, programs, sites: shown, contexts: contexts.all, files, ...(start && { start }) };
  return { data, advance: advance.all };
}

function shownCall(call: string): string {
  const { path } = placeOf(call);
  return shownPath(path) + call.slice(path.length);
}

function changedWords(before: Prepared['program'], after: Prepared['program']): [number, number][] {
  const old = before.regions.words.initial;
  return [...after.regions.words.initial.entries()].filter(([at, value]) => value !== old[at]);
}

/** Gives equal things one number. */
function numbering<T>(keyOf: (one: T) => string): { readonly all: readonly T[]; numberOf(one: T): number } {
  const all: T[] = [];
  const numbers = new Map<string, number>();
  return {
    all,
    numberOf(one) {
      const key = keyOf(one);
      const number = numbers.get(key) ?? all.push(one) - 1;
      numbers.set(key, number);
      return number;
    },
  };
}
