/**
 * Compiles functions in the kernel dialect to a resumable thread for the explorer. All calls are inlined. Each access
 * to shared words becomes a step; the thread stops before each step, with its live variables in slots of the state.
 *
 * The stages: library.ts reads and checks the files, lower-thread.ts turns functions into blocks, liveness.ts finds
 * live variables, slots.ts assigns slots to them, emit.ts generates JavaScript.
 */
import { lruCache } from '../../../io/lru-cache.ts';
import type { Program, Sources } from '../../program.ts';
import type { Placed, ThreadCode } from '../thread-code.ts';
import { emit } from './emit.ts';
import { dropNeedlessTurns, simplify } from './flow.ts';
import { Library } from './library.ts';
import { dropDead } from './liveness.ts';
import { lowerThread } from './lower-thread.ts';
import { nameWords } from './private-words.ts';
import { layOut } from './slots.ts';

export { CompileError } from './library.ts';

export interface CompiledProgram {
  readonly threads: readonly ThreadCode[];
  /** Changes with any of the program's source files. For replay strings. */
  readonly sourceHash: string;
}

/** Recently compiled threads: a subject's programs repeat the same calls. */
const compiled = lruCache<ThreadCode>(100);

/**
 * @param placed - the position of each of the program's regions in the state.
 * @param sources - replace the files' content.
 * @throws CompileError if a file is outside the dialect or the explorer does not support it; the message has the
 * position.
 */
export function compileProgram(
  program: Program,
  placed: Readonly<Record<string, Placed>>,
  sources?: Sources,
): CompiledProgram {
  const library = new Library(program, sources);
  const sourceHash = library.hash();
  const threads = program.threads.map((calls, thread) => {
    const key = JSON.stringify([sourceHash, program.driver, program.subject, program.privateWords, placed, calls]);
    return compiled(key, () => compileThread(program, thread, placed, library));
  });
  return { threads, sourceHash };
}

/** Compiles one thread of a program. @throws CompileError, see above. */
export function compileThread(
  program: Program,
  thread: number,
  placed: Readonly<Record<string, Placed>>,
  library: Library = new Library(program),
): ThreadCode {
  const { slots, sites, body } = threadText(program, thread, placed, library);
  return { slots, sites, advance: new Function('S', 'b', body) as ThreadCode['advance'] };
}

/** The generated code as text, for inspection. */
function threadText(
  program: Program,
  thread: number,
  placed: Readonly<Record<string, Placed>>,
  library: Library = new Library(program),
): Pick<ThreadCode, 'slots' | 'sites'> & { readonly body: string } {
  const entry = lowerThread(program, thread, placed, library);
  simplify(entry);
  dropNeedlessTurns(entry);
  const ownWords = nameWords(entry, program.privateWords) ? 0 : program.privateWords;
  const live = dropDead(entry);
  const layout = layOut(entry, live, ownWords);
  return { slots: layout.slots, ...emit(entry, layout, ownWords) };
}
