/** Returns the name or, if it is taken, the first free one of `name-2`, `name-3` and so on. */
export function distinctName(name: string, isTaken: (candidate: string) => boolean): string {
  let candidate = name;
  for (let number = 2; isTaken(candidate); number++) candidate = `${name}-${number}`;
  return candidate;
}
