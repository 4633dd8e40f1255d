/** Gives each algorithm one colour in all charts of a run. */
import { partsOf } from './row-label.ts';
import { ALGORITHM_COLOURS } from './series-style.ts';

interface Row {
  readonly label: string;
  readonly cell: { readonly subject: string };
}

/**
 * The style of each row label: a number for `algorithmColour`, `pointShape` and `seriesDash`. Labels of one section that
 * share a colour differ in shape and dashes.
 */
export function rowStyles(sections: readonly (readonly Row[])[]): Map<string, number>[] {
  const colours = coloursOf(sections.map((rows) => new Set(rows.map(nameOf))));
  return sections.map((rows) => {
    const byColour = Map.groupBy(rows, (row) => colours.get(nameOf(row)) ?? 0);
    return new Map(
      [...byColour].flatMap(([colour, same]) =>
        [...new Set(same.map(({ label }) => label))].map(
          (label, at) => [label, colour + at * ALGORITHM_COLOURS] as const,
        ),
      ),
    );
  });
}

/** Where a label does not name the algorithm, the algorithm is a tool, and the label names what is compared. */
function nameOf({ label, cell: { subject } }: Row): string {
  return label.split(' ').includes(subject) ? subject : partsOf(label)[0];
}

/** A colour is used again only once all are taken: the rarest one that the algorithm's own sections lack. */
function coloursOf(sections: readonly ReadonlySet<string>[]): Map<string, number> {
  const owners = Array.from({ length: ALGORITHM_COLOURS }, (): string[] => []);
  const uses = (those: readonly string[]): number =>
    sections.filter((names) => those.some((name) => names.has(name))).length;
  for (const name of new Set(sections.flatMap((names) => [...names]))) {
    const own = sections.filter((names) => names.has(name));
    const clashes = (others: readonly string[]): number =>
      others.filter((other) => own.some((names) => names.has(other))).length;
    owners.toSorted((a, b) => clashes(a) - clashes(b) || uses(a) - uses(b))[0].push(name);
  }
  return new Map(owners.flatMap((names, colour) => names.map((name) => [name, colour] as const)));
}
