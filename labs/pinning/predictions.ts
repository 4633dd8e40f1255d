import type { AnySubject } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Measured, Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST, type Quantity, SPEED } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { farthest, lacksPlacements as lacks, pairsAt } from './places.ts';

const SECTIONS = ['own-work', 'ring', 'round-trip', 'lock'];

/** Compares one CPU with two cores. It takes WebAssembly if the run has it, because a quick run has nothing else. */
const onOneCpu =
  (section: string, quantity: Quantity, fits?: (subject: AnySubject) => boolean): Measured =>
  (found) => {
    const pairs = pairsAt(found, section, ['one CPU', farthest(found)], fits);
    const pair = pairs.find(({ over }) => over.cell.backend === 'wasm') ?? pairs.at(0);
    return pair ? found.figure(pair.over, pair.under, {}, quantity) : [];
  };

export default {
  1: [{ asks: 'of 100', within: 1.5, lacks, of: onOneCpu('own-work', SPEED) }],
  2: [{ asks: 'factor', lacks, of: onOneCpu('ring', COST) }],
  3: [{ asks: 'factor', within: 10, lacks, of: onOneCpu('round-trip', COST) }],
  4: ['ticket', 'futex'].map((part) => ({ part, asks: 'of 100', lacks, of: onOneCpu('lock', SPEED, named(part)) })),
  5: [
    {
      asks: 'choice',
      notModelled: 'thread migration',
      lacks,
      of: slowerUnpinned,
      among: { none: { below: 1 }, some: { above: 0, below: SECTIONS.length }, all: { above: SECTIONS.length - 1 } },
    },
  ],
} satisfies Predictions;

/** Only those that are surely slower count. */
function slowerUnpinned(found: Findings): Figure[] {
  const pairs = SECTIONS.map((section) => pairsAt(found, section, [farthest(found), 'unpinned']));
  if (pairs.some(({ length }) => length === 0)) return [];
  const slower = pairs.filter((own) =>
    own.some(({ over, under }) => (found.ratio(over, under)?.low ?? 0) > 1 + found.floor),
  ).length;
  return [
    {
      cells: [],
      label: 'slower if not pinned',
      quantity: 'sections',
      unit: '',
      estimate: slower,
      low: slower,
      high: slower,
    },
  ];
}
