/** A shorter part of a name could be a number. */
const SHORTEST = 3;

/** The name that was typed, in any case, or the only one with that part; `null`: none, or several. */
export function nameIn(names: readonly string[], typed: string): string | null {
  const word = typed
    .trim()
    .toLowerCase()
    .replaceAll(/(?<=\d),(?=\d{3})/g, ''); // 1,000
  const having = names.filter((name) => name.toLowerCase().includes(word));
  return (
    having.find((name) => name.toLowerCase() === word) ??
    (having.length === 1 && word.length >= SHORTEST ? having[0] : null)
  );
}
