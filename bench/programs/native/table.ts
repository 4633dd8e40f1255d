import { percent, significant } from '../../../src/io/quantity.ts';
import { table } from '../../../src/io/table.ts';
import { rowLines, textWidth, wrapWidth } from '../../../src/io/text-width.ts';
import { costTexts } from '../../../src/report/terminal/native-text.ts';
import type { Phase, RowResult } from '../../../src/results/format/native-result.ts';

const COLUMNS = 80;

export const LEGEND = [
  'The first figure is the time per operation in ns, the second the speedup over the best C++ peer, with',
  'a 95 % interval from 6 rounds on: above 1x, crosscore is faster. Peers whose speed depends on the pause after a failed',
  'attempt were measured with several, and the best one counts.',
].join(' ');

/** A table for each phase, at most 80 columns wide. */
export function nativeTable(phases: readonly Phase[]): string {
  return phases
    .flatMap((phase, i) => [
      phaseTitle(phase, phases.length > 1 ? `Distance ${i + 1}: a` : 'A'),
      ...phase.rows.map(rowText),
    ])
    .join('\n\n');
}

function phaseTitle({ roundTripNs, share }: Phase, start: string): string {
  const part = share < 1 ? ` (${percent(share)} of the run)` : '';
  return `${start} native round trip takes ${significant(roundTripNs)} ns${part}.`;
}

function rowText({ title, subjects, peers, notes = [] }: RowResult): string {
  // A name is never broken: its spaces are hidden from the wrapping.
  const peerNames = peers.map(({ name, ns }) => `${name} ${significant(ns)}`.replaceAll(' ', '\u00a0')).join(', ');
  return [
    title,
    ...subjectLines(subjects, peers[0]),
    ...wrapWidth(`C++: ${peerNames || 'none'}`, COLUMNS - 2).map((text) => `  ${text.replaceAll('\u00a0', ' ')}`),
    ...notes.flatMap((note) => wrapWidth(`Note: ${note}`, COLUMNS - 2)).map((text) => `  ${text}`),
  ].join('\n');
}

/** Nothing is cut: a name without room beside its figures gets a line of its own. */
function subjectLines(subjects: RowResult['subjects'], best: RowResult['peers'][number] | undefined): string[] {
  const names = ['', ...subjects.map(({ name }) => `  ${name}`)];
  const figures = table([
    ['', 'ns', 'JavaScript speedup', 'ns', 'WebAssembly speedup'],
    ...subjects.map(({ costs }) => ['', ...costTexts(costs.js, best), ...costTexts(costs.wasm, best)]),
  ]);
  const nameWidth = Math.min(Math.max(...names.map(textWidth)), COLUMNS - textWidth(figures[0]));
  return names.flatMap((name, at) => rowLines(name, figures[at], nameWidth, COLUMNS));
}
