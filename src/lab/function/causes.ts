/** Why threads fail, return other results or lose to copying, and what to change. */
import type { Reason } from '../../io/reason.ts';
import type { Cell } from '../../results/format/schema.ts';
import { type Context, capitalized, describe } from './context.ts';
import { hasThreads, type Mismatch, type Payload, PEERS, type Probe } from './protocol.ts';

export interface Problem {
  readonly sentence: string;
  readonly note?: string | undefined;
}

const EARLIER_CALLS =
  "Each thread has its own copy of the module's variables, such as a counter or a seeded random generator, and gets only some of the items. Compute each result from its item and index alone, or keep the state in a SharedArrayBuffer that the items carry.";
const OVERLAPPING_CALLS =
  'Calls that overlap change a variable that they share. Keep it inside the function, or do not await between writing and reading it.';
const OTHER_SET_UP =
  "The order of the calls is not the cause, so the module's state probably differs on threads: each loads the module again, without what the main thread has set up, and draws its own random values. Pass such values in the items.";

/** A method that fails, or returns other results, casts doubt on all: the function depends on where it runs. */
export function problemOf(all: readonly Cell[], { probe, mismatches }: Context): Problem | null {
  if (probe.dependsOnEarlierCalls)
    return { sentence: 'Keep the loop: the results depend on earlier calls', note: EARLIER_CALLS };
  const cells = all.filter((cell) => !failsByItself(cell, probe));
  const failed = cells.find(({ error }) => error !== undefined);
  if (failed)
    return {
      sentence: `No recommendation: ${describe(failed)} failed. ${capitalized(failed.error).replace(/\.$/, '')}`,
      note: hasThreads(failed.subject) ? lostClass(probe) : undefined,
    };
  const wrong = cells.find(({ checks }) => !checks.invariantsHeld);
  if (!wrong) return null;
  const mismatch = mismatches.get(wrong.subject);
  const example = mismatch && exampleOf(mismatch).text;
  const sentence = `Keep the loop: ${describe(wrong)} returned other results${example ?? ''}`;
  if (mismatch?.dependsOnOrder)
    return { sentence, note: `The results depend on the order of the calls. ${EARLIER_CALLS}` };
  return { sentence, note: wrong.subject === 'promise-all' ? OVERLAPPING_CALLS : (lostClass(probe) ?? OTHER_SET_UP) };
}

/** The function's results may be private, so shared files say only which item's result differs. */
export function exampleOf({ item, found, expected }: Mismatch): Reason {
  return {
    text: `. For item ${item}, it returned ${found} instead of ${expected}`,
    publicText: `, for example for item ${item}`,
  };
}

/** A peer may throw for reasons of its own, and passes a Buffer as a Uint8Array. Neither says anything about pool(). */
function failsByItself({ subject, error }: Cell, { alteredItem }: Probe): boolean {
  return PEERS.includes(subject) && (error !== undefined || alteredItem === 'Buffer');
}

function lostClass({ alteredItem }: Probe): string | undefined {
  if (alteredItem === null || alteredItem === 'Buffer') return undefined;
  return `Threads receive the items without the class ${alteredItem} and its methods. Pass plain data, and create the instance inside the function.`;
}

const COPY_CURES: Readonly<Record<Exclude<Payload['content'], 'primitives'>, Record<Payload['side'], string>>> = {
  buffers: {
    items: 'Allocate them on a SharedArrayBuffer, which threads share without a copy.',
    results: 'Write them into a SharedArrayBuffer that the item carries, which threads share without a copy.',
  },
  strings: {
    items: 'Pass a file name or a key, and read the text inside the function.',
    results: 'Store the text inside the function, or return only the part that you need.',
  },
  objects: {
    items: 'Pass only the fields that the function reads, or numbers in a typed array.',
    results: 'Return only the fields that you need, or numbers in a typed array.',
  },
};

export function copyAdvice({ payload: { side, content }, isNumeric }: Probe): string {
  if (content !== 'primitives')
    return `Most of what is copied is ${content} in the ${side}. ${COPY_CURES[content][side]}`;
  const orTyped = isNumeric ? '' : ', or pass numbers as one typed array';
  return `Items and results are small, but a call does little more than copying them does. Give each call more work${orTyped}.`;
}
