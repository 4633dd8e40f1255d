/** Who can have reordered the accesses of each test on the measured processor. */
import { type Findings, listed } from '../../src/lab.ts';
import type { Subject } from '../../src/results/format/schema.ts';
import { reorderedIn } from './takeaways.ts';

/** Node.js's names for x86, whose total store order lets only a load overtake an earlier store. */
const X86 = ['x64', 'ia32'];

/** Names the tests in which a load overtook a store. */
export function storeBufferNote(found: Findings): string | undefined {
  return causesOf(found, ({ facts }) => facts.reorders === 'store-load');
}

/** Names the reorderings that a reader could wrongly attribute to the CPU's store buffer. */
export function compilerNote(found: Findings): string | undefined {
  return causesOf(found, ({ facts }) => facts.reorders !== 'store-load');
}

function causesOf(found: Findings, isWanted: (test: Subject) => boolean): string | undefined {
  const { subjects, machine } = found.record;
  const [architecture] = machine.profile.split('|');
  const reordered = new Set(reorderedIn(found, 'plain').map(({ cell }) => cell.subject));
  const tests = subjects.filter((test) => reordered.has(test.name) && isWanted(test));
  const byCause = Map.groupBy(tests, (test) => causeOf(test, X86.includes(architecture)));
  const sentences = [...byCause].map(([cause, alike]) => `In ${listed(alike.map(({ name }) => name))}, ${cause}.`);
  return sentences.join(' ') || undefined;
}

function causeOf({ facts: { reorders } }: Subject, isX86: boolean): string {
  if (reorders === 'store-load') return 'the CPU’s store buffer lets a load overtake a store';
  if (isX86) return 'the compiler reordered the accesses, since an x86 CPU keeps their order';
  if (reorders === 'coherence') return 'the compiler reordered the accesses, since a CPU keeps the order for one word';
  return 'the CPU or the compiler reordered the accesses';
}
