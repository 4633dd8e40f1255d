/** How many slides each key advances. Presentation remotes send the page keys. */
export const SLIDE_STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/** Returns `Escape`, a key of `SLIDE_STEPS`, or `null` if a projected lesson ignores the event. Space acts as a page key. */
export function slideKey({ key, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent): string | null {
  if (altKey || ctrlKey || metaKey) return null;
  if (key === ' ') return shiftKey ? 'PageUp' : 'PageDown';
  return key === 'Escape' || Object.hasOwn(SLIDE_STEPS, key) ? key : null;
}
