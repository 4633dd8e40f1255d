/** Latency matrices as one HTML file that needs no network. */
import { listed } from '../../io/counted.ts';
import { html } from '../../io/html/html.ts';
import { groupsResult } from '../../report/charts/groups-result.ts';
import { heatChart, stepsOf } from '../../report/charts/heat-chart.ts';
import { publishedChart, rangeTable } from '../../report/charts/published-chart.ts';
import { renderFramedPage } from '../../report/page/framed-page.ts';
import { drawView, folded, renderFigure, renderTwin } from '../../report/page/section.ts';
import { distanceOf } from '../../results/text/cpu-distance.ts';
import { type CpuPlace, orderCpus, placesByCpu } from '../../results/values/cpu-order.ts';
import { cpusOf, inferLevels } from '../../results/values/latency-groups.ts';
import { shownTour, type Tour } from '../../results/values/pair-matrix.ts';
import { PUBLISHED_NOTE } from '../../results/values/published-latencies.ts';
import { type Matrix, matricesHeadline, matricesNote } from './matrices.ts';

export function renderMatrices(matrices: readonly Matrix[]): string {
  const title = `Core-to-core latency: ${listed(matrices.map(({ name }) => name))}`;
  const sentence = 'Each line spans the nearest to the farthest pair of CPUs, with a dot at the median.';
  const published = drawView('published', { title }, { sentence, ...publishedChart(matrices) }, 'measured');
  const tours = matrices.map(tourOf);
  const steps = stepsOf(tours);
  const maps = matrices.map((matrix, at) => {
    const groups = groupsResult(matrix.pairs, matrix.topology);
    const order = orderCpus(cpusOf(matrix.pairs), matrix.topology?.places ?? inferredPlaces(matrix));
    const shown = drawView(
      `map-${at}`,
      { title: matrix.name },
      { ...groups, chart: heatChart([tours[at]], order, steps) },
      matrix.source,
    );
    const content = html`<p>${groups.sentence}</p>${renderFigure(shown)}
${groups.table && folded('The groups as a table', renderTwin(`${matrix.name}, groups`, groups.table))}`;
    return { id: `machine-${at}`, title: matrix.name, content, shown };
  });
  const opening = html`<h1>${title}</h1><p class="lead">${matricesHeadline(matrices)}</p>
${renderTwin('Machines', rangeTable(matrices))}<p class="note">${matricesNote(matrices)}</p>`;
  const among = html`<p>${sentence} ${PUBLISHED_NOTE}</p>${renderFigure(published)}
${published.result.table && folded('The chart as a table', renderTwin('Published machines', published.result.table))}`;
  const parts = [...maps, { id: 'among', title: 'Among published machines', content: among }];
  const charts = [published, ...maps.map(({ shown }) => shown)];
  return renderFramedPage({ kind: 'comparison', title, opening, parts, charts });
}

function tourOf({ name, pairs: latencies, topology }: Matrix): Tour {
  const placeOf = placesByCpu(topology?.places ?? []);
  const pairs = latencies.map(({ cpus, ns }) => {
    return { cpus, ns, spread: null, distance: distanceOf(placeOf.get(cpus[0]), placeOf.get(cpus[1])) };
  });
  return shownTour(name, pairs, topology);
}

/** Puts the CPUs of a group side by side in the heat map, however they are numbered. */
function inferredPlaces({ pairs, topology }: Matrix): CpuPlace[] {
  const levels = inferLevels(pairs, topology);
  return cpusOf(pairs).map((cpu) => {
    const groupOf = (kind: string) =>
      levels.find((level) => level.kind === kind)?.groups.findIndex((group) => group.includes(cpu));
    const [core = cpu, cluster = 0, l3 = 0, socket = 0] = ['smt', 'cluster', 'l3', 'socket'].map(groupOf);
    return { cpu, core, smtRank: 0, cluster, l3, package: socket, allowed: true, isolated: false };
  });
}
