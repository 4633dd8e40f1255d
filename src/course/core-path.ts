import type { Exercise } from './exercise.ts';

/** The syllabus's core path, in the order of the plan for a term (labs/teachers.md). Each line is from one week. */
export const CORE_PATH: readonly string[] = [
  ['0.1', '6.1', '0.2'],
  ['5.1', '5.4'],
  ['2.4', '2.5'],
  ['2.6', '2.3'],
  ['5.5', '1.1'],
  ['5.2', '6.2'],
  ['13.1', '13.2'],
  ['3.1', '2.2'],
  ['10.1', '9.2', '6.3'],
  ['8.2'],
  ['11.3'],
  ['13.3'],
].flat();

export function isOnCorePath({ id, isCore }: Pick<Exercise, 'id' | 'isCore'>): boolean {
  return isCore ?? CORE_PATH.includes(id);
}

/** The core path in its order, and then the other items in theirs. */
export function inSuggestedOrder<Item>(items: readonly Item[], idOf: (item: Item) => string): Item[] {
  const placeOf = (item: Item): number => {
    const place = CORE_PATH.indexOf(idOf(item));
    return place < 0 ? CORE_PATH.length : place;
  };
  return items.toSorted((a, b) => placeOf(a) - placeOf(b));
}
