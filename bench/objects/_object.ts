/**
 * Makes an object of the library, such as `mutex()`, a subject. The main thread creates it and each worker opens it, as in
 * a program. The object has its own shared memory; the subject's words only identify the instance.
 */

import { inspect } from 'node:util';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { Params, SubjectSpec, Words } from '../../src/contract.ts';
import { open } from '../../src/library/index.ts';
import { closeBlocks } from '../../src/library/memory/blocks.ts';

/** Threads that `mutex()` and `counter()` admit on any machine. */
const DEFAULT_THREADS = 64;

export interface ObjectCall<Args extends readonly unknown[], Handle> {
  readonly create: (...args: Args) => Handle;
  /** The file that implements it. */
  readonly source: string;
  /** The arguments for a benchmark case. The code that advice prints has the same ones. */
  args(params: Params): Args;
  /** The variable of that code. */
  readonly variable: string;
  /** Named in the subject's name, where the call chooses one. */
  readonly algorithm?: string | undefined;
  /** How many objects make an instance. Absent: one. */
  count?(params: Params): number;
  /** Receives this thread's handle of each object of an instance, in order. */
  attach(handle: Handle, words: Words): void;
}

type ObjectFields = Pick<SubjectSpec, 'name' | 'family' | 'layout' | 'freeRunning' | 'backends' | 'peer'>;

/** The part of a descriptor that all objects share. */
export function objectFields<Args extends readonly unknown[], Handle>(
  call: ObjectCall<Args, Handle>,
): Required<ObjectFields> & { sizeWords(): number } {
  const { create, source, args, variable, algorithm = '' } = call;
  return {
    name: `${create.name}(${algorithm})`,
    family: 'object',
    layout: {},
    freeRunning: [],
    backends: ['js'],
    sizeWords: () => LINE_WORDS,
    peer: {
      wraps: 'object',
      source,
      code(params) {
        const texts = args(params).map((arg) => inspect(arg, { breakLength: Number.POSITIVE_INFINITY }));
        return `import { ${create.name} } from 'crosscore';\nconst ${variable} = ${create.name}(${texts.join(', ')});`;
      },
      connect(params, ends) {
        closeBlocks(); // so that no page is shared with another case, which may want another NUMA node
        const connection = Array.from({ length: call.count?.(params) ?? 1 }, () => create(...args(params)));
        return Array.from({ length: ends.length || (params.threads ?? 1) }, () => ({ connection }));
      },
      attach(words, connection) {
        for (const data of connection as never[]) call.attach(open(data) as Handle, words);
      },
    },
  };
}

/** An options argument without the undefined options; none if all are. */
export function optionsOf<Options extends object>(options: Options): [] | [Options] {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return given.length === 0 ? [] : [Object.fromEntries(given) as Options];
}

/** The option `threads`, where the default may be too low. */
export function threadLimit({ threads }: Params): number | undefined {
  return threads > DEFAULT_THREADS ? threads : undefined;
}
