/** Which cells of several sides measure the same. */

import type { Cell, LabResult } from '../../../results/format/schema.ts';
import type { Side } from '../runs/read-sides.ts';
import { agreeInParams, type Case, casesOf, isOversubscribed, keyOf, type Occurrence } from './cases.ts';

export type { Occurrence };

/** A case, as the first side that has it describes it, and its counterparts. */
export interface Match extends Case {
  readonly record: LabResult;
  /** Of each side, one for each run; empty where the side has no counterpart. */
  readonly occurrences: readonly (readonly Occurrence[])[];
  /** The machines ran different code, and other cases can compare them. */
  readonly isLeftOutForCode?: boolean;
}

/** A case of one side, in all runs that measured it with the same threads, placement and parameters. */
interface Entry extends Case {
  readonly record: LabResult;
  readonly exactKey: string;
  readonly occurrences: readonly Occurrence[];
}

interface SideIndex {
  readonly entries: readonly Entry[];
  readonly labs: ReadonlySet<string>;
  readonly by: Readonly<Record<'key' | 'looseKey' | 'exactKey', ReadonlyMap<string, readonly Entry[]>>>;
}

type Counterpart = (entry: Entry, own: SideIndex, other: SideIndex) => Entry | undefined;

/** Matches the cases of versions on one machine, where equal thread counts go before equal roles. */
export function matchVersions(sides: readonly Side[]): Match[] {
  return matchSides(sides, onSameMachine, () => undefined);
}

/** Matches the cases of machines by their roles. A row that two machines share also shows a third one's value from any section. */
export function matchMachines(sides: readonly Side[]): Match[] {
  return matchSides(sides, onOtherMachine, inAnySection);
}

/**
 * Returns every case of every side, those of the first side first. Trial length never matters.
 *
 * @param substitute - fills the gaps in a row that two sides share.
 */
function matchSides(
  sides: readonly Side[],
  counterpart: Counterpart,
  substitute: (entry: Entry, other: SideIndex) => Entry | undefined,
): Match[] {
  const indexes = sides.map(indexOf);
  const matched = new Set<Entry>();
  return indexes.flatMap((own, ownAt) =>
    own.entries.flatMap((entry) => {
      if (matched.has(entry)) return [];
      const found = indexes.map((other, at) => (at === ownAt ? entry : counterpart(entry, own, other)));
      for (const one of found) if (one) matched.add(one);
      const all =
        found.filter(Boolean).length > 1 ? found.map((one, at) => one ?? substitute(entry, indexes[at])) : found;
      return [{ ...entry, occurrences: all.map((one) => one?.occurrences ?? []) }];
    }),
  );
}

export function isShared({ occurrences }: Match): boolean {
  return occurrences.filter(({ length }) => length > 0).length > 1;
}

function onSameMachine(entry: Entry, own: SideIndex, other: SideIndex): Entry | undefined {
  const exact = identical(entry, other);
  if (exact.length > 0) return exact.find(({ section }) => section.id === entry.section.id) ?? exact[0];
  return inSameRole(entry, own, other).find((one) => identical(one, own).length === 0);
}

/** Another lab stands in only if the sides have no lab in common. */
function onOtherMachine(entry: Entry, own: SideIndex, other: SideIndex): Entry | undefined {
  const exact = identical(entry, other).filter(
    ({ section, cell, record }) =>
      (record.lab.name === entry.record.lab.name
        ? section.id === entry.section.id
        : own.labs.isDisjointFrom(other.labs)) &&
      isOversubscribed(cell, record) === isOversubscribed(entry.cell, entry.record),
  );
  const alike = inSameRole(entry, own, other);
  return alike.find((one) => exact.includes(one)) ?? alike.at(0) ?? exact.at(0);
}

/** A section that compares placements names its rows after distances, which the same CPUs need not have elsewhere. */
function inAnySection(entry: Entry, other: SideIndex): Entry | undefined {
  if (entry.plan.comparesPlacements || isOversubscribed(entry.cell, entry.record)) return undefined;
  return identical(entry, other).find(
    ({ cell, record }) => record.lab.name === entry.record.lab.name && !isOversubscribed(cell, record),
  );
}

/** Those of the entry's own lab, if the side has runs of that. */
function identical({ exactKey, record: { lab } }: Entry, { by, labs }: SideIndex): readonly Entry[] {
  return (by.exactKey.get(exactKey) ?? []).filter(({ record }) => record.lab.name === lab.name || !labs.has(lab.name));
}

/** With a parameter that only one side has, or with other values, only if that leaves no choice. */
function inSameRole({ key, looseKey, cell, plan }: Entry, own: SideIndex, other: SideIndex): readonly Entry[] {
  const equal = other.by.key.get(key);
  if (equal) return equal;
  const [ours, theirs] = [own, other].map(({ by }) => by.looseKey.get(looseKey) ?? []);
  if (ours.length === 1 && theirs.length === 1) return theirs;
  const agreeing = (entries: readonly Entry[], to: Cell) =>
    entries.filter((one) => agreeInParams(one.cell, to, [...plan.sizedToMachine, ...one.plan.sizedToMachine]));
  const found = agreeing(theirs, cell);
  return found.length === 1 && agreeing(ours, found[0].cell).length === 1 ? found : [];
}

/** The fullest run of a lab describes its cases, as a run may have been interrupted. */
function indexOf(side: Side): SideIndex {
  const labs = recordsByLab(side);
  const entries = [...labs.values()].flatMap((records) => {
    const cells = repeatsOf(records);
    const all = records
      .toSorted((a, b) => b.cells.length - a.cells.length)
      .flatMap((record) => casesOf(record).map((one) => ({ ...one, record, exactKey: keyOf(one.cell) })))
      .filter(({ plan }) => !plan.singleShot);
    const repeats = Map.groupBy(all, ({ section, exactKey }) => section.id + exactKey);
    return [...repeats.values()].map(([first]): Entry => ({ ...first, occurrences: cells.get(first.exactKey) ?? [] }));
  });
  const by = (name: keyof SideIndex['by']) => Map.groupBy(entries, (entry) => entry[name]);
  return {
    entries,
    labs: new Set(labs.keys()),
    by: { key: by('key'), looseKey: by('looseKey'), exactKey: by('exactKey') },
  };
}

function repeatsOf(records: readonly LabResult[]): Map<string, Occurrence[]> {
  const all = records.flatMap((record) => comparedCells(record).map((cell): Occurrence => ({ cell, record })));
  return Map.groupBy(all, ({ cell }) => keyOf(cell));
}

function comparedCells({ cells, sections }: LabResult): Cell[] {
  const singleShots = new Set(sections.flatMap(({ plan, cells: ids }) => (plan.singleShot ? ids : [])));
  return cells.filter(({ id }) => !singleShots.has(id));
}

/** Each distinct cell of a side once, with its repeats in later runs, whether a section has it or not. */
export function distinctCells(side: Side): Occurrence[][] {
  return [...recordsByLab(side).values()].flatMap((records) => [...repeatsOf(records).values()]);
}

export function recordsByLab({ runs }: Side): Map<string, LabResult[]> {
  return Map.groupBy(
    runs.map(({ record }) => record),
    ({ lab }) => lab.name,
  );
}
