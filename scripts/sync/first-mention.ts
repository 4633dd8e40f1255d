/** Returns the place that first mentioned a text, which is `place` if none has. Later places link to it. */
export function firstMention(mentions: Map<string, string>, text: string, place: string): string {
  const first = mentions.get(text) ?? place;
  mentions.set(text, first);
  return first;
}
