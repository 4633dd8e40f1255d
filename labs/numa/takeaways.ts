/** The answer to each section's question, with one NUMA node and with several. */
import { listed } from '../../src/io/counted.ts';
import type { TakeawaySpec } from '../../src/lab/conclude/claims.ts';
import { bothValues, confidence } from '../../src/lab/conclude/contrast.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { figureValue } from '../../src/results/text/figure-text.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import {
  backendOf,
  handoffContrast,
  memories,
  numaLocksOverQueue,
  remoteAgainstLocal,
  remoteOverLocal,
} from './nodes.ts';

export function subjectsOf({ cells }: Figure, { record }: Findings): string[] {
  return cells.map((id) => cellsOf(record).get(id)?.subject ?? id);
}

export const LOAD: TakeawaySpec = {
  figures: remoteAgainstLocal,
  sentence(figures, found) {
    const [first] = figures;
    const answer =
      figures.length === 1
        ? `A dependent load at a random address takes ${figureValue(first)}${confidence(first, found)}`
        : `A dependent load at a random address takes ${figureValue(first)} as long from the slowest remote memory as from local memory${confidence(first, found)}: ${bothValues(figures)}`;
    const isSimulated = found.record.cells.some(({ simulated }) => simulated);
    return isSimulated
      ? answer
      : `${answer}. That includes any TLB miss, whose page walk is slower in a virtual machine`;
  },
};

export const BANDWIDTH: readonly TakeawaySpec[] = [
  {
    notModelled: 'memory bandwidth',
    figures: (found) => memories(found, 'bandwidth', 'read'),
    sentence(figures, found) {
      const [name] = subjectsOf(figures[0], found);
      const bytes = found.record.subjects.find((one) => one.name === name)?.facts.bytesPerLine;
      return `Sequential reads reach ${listed(figures.map((one) => `${figureValue(one)} (${one.label})`))}, at ${bytes} bytes per line`;
    },
  },
  {
    notModelled: 'memory bandwidth',
    figures: (found) => remoteOverLocal(found, 'bandwidth', 'read').slice(-1),
    sentence: ([ratio], found) =>
      `With the most threads, reading the farthest memory takes ${figureValue(ratio)} as long as reading local memory${confidence(ratio, found)}`,
  },
];

/** Where nothing crosses nodes, the section's fastest case stands alone. */
function orWithinNode(section: string, between: (found: Findings) => Figure[]): (found: Findings) => Figure[] {
  return (found) => {
    const figures = between(found);
    return figures.length > 0 ? figures : found.figure(found.rows(section, backendOf(found))[0]);
  };
}

function aloneSentence(figure: Figure, operation: string, found: Findings): string {
  return `This run has no comparison between nodes. The fastest case, with ${subjectsOf(figure, found)[0]}, takes ${figureValue(figure)} per ${operation}`;
}

export const HANDOFF: TakeawaySpec = {
  figures: orWithinNode('handover', handoffContrast),
  sentence(figures, found) {
    const [first] = figures;
    return first.unit === 'x'
      ? `With ${subjectsOf(first, found)[0]}, a handoff takes ${figureValue(first)} as long between two nodes as within one${confidence(first, found)}: ${bothValues(figures)}`
      : aloneSentence(first, 'handoff', found);
  },
};

export const CONTENDED: TakeawaySpec = {
  figures: orWithinNode('contended', numaLocksOverQueue),
  sentence(figures, found) {
    if (figures[0].unit !== 'x') return aloneSentence(figures[0], 'acquisition', found);
    const gains = figures.map(
      (one) => `${subjectsOf(one, found)[0]} is ${figureValue(one)} as fast${confidence(one, found)}`,
    );
    return `With threads on two nodes, and compared with the fastest FIFO queue lock, ${subjectsOf(figures[0], found)[1]}: ${listed(gains)}`;
  },
};
