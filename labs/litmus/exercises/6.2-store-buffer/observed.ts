/** The outcomes of the learner's model beside those that this machine produces. */
import { hasTwoCores, outcomeCounts, type Table } from 'crosscore/exercise';
import { parsed, runLitmus } from './litmus.ts';
import type { Program } from './machine.ts';
import { allowedResults, type Result } from './models.ts';

/** The forms of the scenario `outcomes`. */
const ATOMIC = 0;
const PLAIN = 1;

/** With the file of each in bench/shapes. */
const TESTS = [
  { name: 'SB', shape: 'sb', form: PLAIN, text: 'x = 1; read y | y = 1; read x' },
  { name: 'SB with fences', shape: 'sb', form: ATOMIC, text: 'x = 1; fence; read y | y = 1; fence; read x' },
  { name: 'MP', shape: 'mp', form: PLAIN, text: 'x = 1; y = 1 | read y; read x' },
  { name: 'LB', shape: 'lb', form: PLAIN, text: 'read x; y = 1 | read y; x = 1' },
];
const OUTCOMES = ['0,0', '0,1', '1,0', '1,1'];

/** An x86 CPU implements TSO, which leaves only the compiler. */
const REORDERED = process.arch === 'x64' ? 'reordered by V8' : 'V8 or CPU reordered';

const outcomeOf = ({ values }: Result): string => values.flat().join();

export const ON_THIS_MACHINE: Table<Program> = {
  title: 'Which outcomes are possible, and how often did this machine produce them in JavaScript?',
  head: ['test: values read', 'interleaving', 'your buffer', 'this machine'],
  async rows({ program }) {
    const rows: string[][] = [];
    for (const { name, shape, form, text } of TESTS) {
      const test = parsed(text);
      const interleaved = allowedResults(test, 'SC').map(outcomeOf);
      const buffered = new Set<string>();
      runLitmus(program, test, (result) => void buffered.add(outcomeOf(result)));
      const counts = hasTwoCores() ? await outcomeCounts(`shapes/${shape}`, 'outcomes', { threads: 2, form }) : null;
      for (const outcome of OUTCOMES) {
        const times = counts?.get(outcome);
        const isBeyondTso = Boolean(times) && !buffered.has(outcome);
        rows.push([
          `${name}: ${outcome}`,
          interleaved.includes(outcome) ? 'yes' : 'no',
          buffered.has(outcome) ? 'yes' : 'no',
          `${times?.toLocaleString('en') ?? 'needs two cores'}${isBeyondTso ? ` (${REORDERED})` : ''}`,
        ]);
      }
    }
    return rows;
  },
};
