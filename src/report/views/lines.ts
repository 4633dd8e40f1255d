/** Which cache lines the threads of a simulated machine wait for, at the last step of a sweep. */

import { counted } from '../../io/counted.ts';
import { duration, significant } from '../../io/quantity.ts';
import { sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { atLastStep, type LineWaits, lineWaits, waitsSentence } from '../../results/values/line-waits.ts';
import { stackedBars } from '../charts/stacked-bars.ts';
import { noChart, type View } from '../charts/view.ts';

const PARTS = ['longest', 'second', 'third'].map((label, part) => ({ label, colour: `var(--series-${part + 1})` }));

export default {
  name: 'lines',
  title: 'Which cache lines threads wait for',
  isSupporting: true,
  build(_record, _section, whole) {
    const summary = atLastStep(whole);
    const waits = lineWaits(summary);
    if (waits.length === 0) return noChart('only simulated machines report it');
    const operation = operationName(waits[0].cell.metric);
    const step = whole.section.x === 'threads' ? `, ${counted(waits[0].cell.threads, 'thread')}` : '';
    return {
      sentence: waitsSentence(waits, summary),
      chart: stackedBars(PARTS, waits.map(barOf), [
        '% of the waiting time',
        `right: per ${operation}`,
        ...sharedTraits(summary),
      ]),
      table: {
        head: [`per ${operation}${step}`, 'line', 'transfers, except for buffered stores', 'waiting'],
        rows: waits.flatMap(({ name, lines }) =>
          lines.map((line) => [name, line.name, significant(line.transfers), duration(line.ns)]),
        ),
      },
    };
  },
} satisfies View;

function barOf({ name, lines, ns }: LineWaits) {
  const shown = lines.slice(0, PARTS.length);
  return {
    name,
    figure: duration(ns),
    value: { quantity: 'waiting time', unit: 'ns', value: ns },
    shares: shown.map((line) => line.ns / ns),
    names: shown.map((line) => line.name),
  };
}
