/** Programs for operations: two or three threads apply one to the same word. */
import type { OperationSpec } from '../../contract.ts';
import type { Draft, PlanPrograms } from '../plan.ts';
import type { Call } from '../program.ts';
import { PLAIN, structure } from './_settings.ts';
import { wordAlone } from './models/alone.ts';

const plan: PlanPrograms<OperationSpec> = (subject) => [
  together(subject, [
    [1, 2],
    [1, 3],
  ]),
  together(subject, [[1, 2], [1], [2, 4]]),
];

export default plan;

/** `values`: the arguments of each thread's calls. */
function together({ spec }: Parameters<typeof plan>[0], values: readonly (readonly number[])[]): Draft {
  const words = structure(spec, PLAIN, {});
  const threads = values.map((ones) => ones.map((value): Call => ({ name: 'applyTo', args: [value] })));
  return {
    program: {
      name: threads.map(({ length }) => length).join(' + '),
      regions: { words },
      threads,
      model: wordAlone(spec, 0),
      finally: (read) => neighbourChanged(words.initial.length, read),
    },
    tier: 'quick',
    // Plain reads do not race with each other; plain operations that need ownership of the line are writes.
    ...(spec.atomic === 'plain' && spec.needs === 'ownership' && { expects: ['race'], claimedBy: 'atomic' }),
    crashes: 1,
    ...(spec.progress === 'blocking' ? {} : { lockFree: true }),
  };
}

function neighbourChanged(sizeWords: number, read: (region: string, at: number) => number): string | null {
  for (let at = 1; at < sizeWords; at++)
    if (read('words', at) !== 0)
      return `Word ${at} was changed to ${read('words', at)}, but the operation must not write to it.`;
  return null;
}
