/** Merges the name, progress and written answers of a download into the store. */
import { answerAt, answerKey, NAME_KEY } from '../../written-answers.ts';
import { STATE_KEY } from './download.ts';
import { store } from './store.ts';
import { saveAnswer } from './written-fields.ts';

const BOTH_TEXTS = 'Where your written answers differed, the field now has both texts.';
const PARAGRAPH_BREAK = '\n\n';

/** Adds what this browser lacks, and loses nothing that either has. Returns what to tell the learner. */
export function mergeState(state: ReadonlyMap<string, string>): string[] {
  const notes = new Set<string>();
  const merged = (own: string, loaded: string): string => {
    const text = withBoth(own, loaded);
    if (own.trim() !== '' && loaded.trim() !== '' && own.trim() !== loaded.trim()) notes.add(BOTH_TEXTS);
    return text;
  };
  for (const [key, loaded] of state) {
    // A question is saved with its answer, whose key may be another one here.
    if (!STATE_KEY.test(key) || key.startsWith('question/')) continue;
    const written = answerAt(state, key);
    const own = store.get(written ? answerKey(store, written) : key) ?? '';
    if (own === loaded) continue;
    if (written) saveAnswer(written, merged(own, loaded));
    else if (key.startsWith('prediction/')) store.set(key, merged(own, loaded));
    else if (key.startsWith('hints/')) store.set(key, String(Math.max(Number(own) || 0, Number(loaded) || 0)));
    else if (own.trim() === '') store.set(key, loaded);
    else if (key === NAME_KEY && areOtherNames(own, loaded))
      notes.add(`The download has the name ${loaded}, but this page keeps ${own}.`);
  }
  return [...notes];
}

/** Case and spacing do not count, and neither does a name that is missing. */
export function areOtherNames(first: string, second: string): boolean {
  const [a, b] = [first, second].map((name) => name.normalize().replaceAll(/\s/g, '').toLowerCase());
  return a !== '' && b !== '' && a !== b;
}

/** Only whole paragraphs are compared, because a part of a sentence can mean its opposite. Loading twice adds nothing. */
function withBoth(own: string, loaded: string): string {
  if (loaded.trim() === '' || hasParagraphs(own, loaded)) return own;
  if (own.trim() === '' || hasParagraphs(loaded, own)) return loaded;
  return own.trimEnd() + PARAGRAPH_BREAK + loaded.trimStart();
}

function hasParagraphs(text: string, paragraphs: string): boolean {
  const [outer, inner] = [text, paragraphs].map((part) => PARAGRAPH_BREAK + part.trim() + PARAGRAPH_BREAK);
  return outer.includes(inner);
}
