/** Gives each algorithm one colour in all charts of a run. */
import { partsOf } from './row-label.ts';
import { ALGORITHM_COLOURS } from './series-style.ts';

/**
 * The style of each row label: a number for `algorithmColour`, `pointShape` and `seriesDash`. Labels of one section that
 * share a colour differ in shape and dashes.
 *
 * @param sections - the labels of each section's rows.
 */
export function rowStyles(sections: readonly (readonly string[])[]): Map<string, number>[] {
  const colours = coloursOf(sections.map((labels) => new Set(labels.map(nameOf))));
  return sections.map((labels) => {
    const byColour = Map.groupBy(new Set(labels), (label) => colours.get(nameOf(label)) ?? 0);
    return new Map(
      [...byColour].flatMap(([colour, same]) =>
        same.map((label, at) => [label, colour + at * ALGORITHM_COLOURS] as const),
      ),
    );
  });
}

function nameOf(label: string): string {
  return partsOf(label)[0];
}

/** A colour is used again only once all are taken, and if possible for algorithms that share no section. */
function coloursOf(sections: readonly ReadonlySet<string>[]): Map<string, number> {
  const owners = Array.from({ length: ALGORITHM_COLOURS }, (): string[] => []);
  for (const name of new Set(sections.flatMap((names) => [...names]))) {
    const own = sections.filter((names) => names.has(name));
    const clashes = (others: readonly string[]): number =>
      others.filter((other) => own.some((names) => names.has(other))).length;
    owners.toSorted((a, b) => clashes(a) - clashes(b) || a.length - b.length)[0].push(name);
  }
  return new Map(owners.flatMap((names, colour) => names.map((name) => [name, colour] as const)));
}
