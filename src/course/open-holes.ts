/** Lets the model checker run a file with open holes: they throw, and the kernel dialect has no `throw`. */
import type { Failure } from '../check/explore/exploration.ts';
import type { Failed } from './exercise.ts';
import { FaultyFile } from './fault-in.ts';
import { OPEN_HOLE } from './hole-marker.ts';

export interface EndlessHoles {
  /** The text with an endless loop in place of each open hole. */
  readonly source: string;
  /** The TODO of the hole in which a thread is stuck, if that is the failure. */
  todoAt(failure: Failure): Failed | undefined;
}

export function withEndlessHoles(path: string, text: string): EndlessHoles {
  // The model checker quotes the condition of an endless loop, so each hole gets its own.
  const todos = new Map<string, Failed>();
  const source = text.replace(OPEN_HOLE, (hole, at: number) => {
    const line = text.slice(0, at).split('\n').length;
    const message = hole.slice(hole.indexOf("'") + 1, hole.lastIndexOf("'")).replaceAll("\\'", "'");
    todos.set(`: 0 < ${line}.`, new FaultyFile(path, line, message).outcome);
    return `while (0 < ${line}) {}`;
  });
  return { source, todoAt: ({ sentence }) => todos.get(sentence.slice(sentence.lastIndexOf(':'))) };
}
