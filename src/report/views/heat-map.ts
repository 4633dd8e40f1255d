/** What a line transfer costs between any two CPUs: the matrix of all pairs in the order of the machine. */

import { duration } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { sectionAnswers } from '../../results/text/finding-text.ts';
import { type CpuOrder, orderCpus } from '../../results/values/cpu-order.ts';
import {
  type Pair,
  pairsOf,
  type Stranger,
  shownTour,
  strangersOf,
  type Tour,
} from '../../results/values/pair-matrix.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { bimodal } from '../../stats/bimodal.ts';
import { greatest, smallest } from '../charts/extremes.ts';
import { heatChart } from '../charts/heat-chart.ts';
import { heatTable } from '../charts/heat-table.ts';
import { noChart, type View } from '../charts/view.ts';

/** One below the diagonal, one above it. */
const MOST_TOURS = 2;
const MOST_NAMED = 3;

export default {
  name: 'heat-map',
  title: 'Every pair of CPUs',
  build(record, section, summary) {
    const [tours, others] = toursOf(record, summary);
    if (tours.length === 0) return noChart('no case has results for pairs of CPUs');
    const cpus = new Set(tours.flatMap(({ pairs }) => pairs.flatMap((pair) => pair.cpus)));
    const order = orderCpus([...cpus], record.machine.topology.places ?? []);
    return {
      sentence: sentence(record, tours, others, order, sectionAnswers(record, section).length > 0),
      chart: heatChart(tours, order),
      table: heatTable(tours, order),
    };
  },
} satisfies View;

/** WebAssembly where both backends were measured; and the names of those for which there is no room. */
function toursOf(record: LabResult, summary: SectionSummary): [tours: Tour[], others: string[]] {
  const found = summary.rows
    .filter(({ failure }) => failure === null)
    .map((row) => ({ row, pairs: pairsOf(row.cell, record.machine.topology.places ?? []) }))
    .filter(({ pairs }) => pairs.length > 0)
    .map(({ row, pairs }) => ({ name: cellName(row, summary), backend: row.cell.backend, pairs }))
    .sort((a, b) => Number(a.backend === 'js') - Number(b.backend === 'js'));
  const shown = found.filter(({ backend }) => backend === found[0].backend).slice(0, MOST_TOURS);
  return [
    shown.map(({ name, pairs }) => shownTour(name, pairs, record.machine.topology)),
    found.filter((one) => !shown.includes(one)).map(({ name }) => name),
  ];
}

/** @param hasTakeaway - it states the medians of a single tour. Files before 1.3 have none. */
function sentence(
  record: LabResult,
  tours: readonly Tour[],
  others: readonly string[],
  { cpus }: CpuOrder,
  hasTakeaway: boolean,
): string {
  const findings = tours.map((tour) => {
    if (tours.length > 1) return `${tour.name}: ${medians(tour)}.`;
    if (tour.pairs.length === 1) return hasTakeaway ? 'The one-way latency of the only pair.' : `${medians(tour)}.`;
    return hasTakeaway ? extremes(tour) : `${extremes(tour)} Medians: ${medians(tour)}.`;
  });
  const doubts = tours.flatMap((tour) => [...groupsWithin(tour), ...outliers(tour)]);
  const trust = doubts.length === 0 ? [] : (TRUST[record.machine.topology.trust] ?? []);
  const left = others.length === 0 ? [] : [`Not shown: ${others.join(', ')}.`];
  return [findings, coverage(tours, cpus.length, record), doubts, trust, left].flat().join(' ');
}

function extremes({ pairs }: Tour): string {
  const [nearest, farthest] = [smallest(pairs, ({ ns }) => ns), greatest(pairs, ({ ns }) => ns)];
  const cpus = (pair: Pair) => `CPUs ${pair.cpus.join(' and ')}`;
  return `${cpus(nearest)} are nearest (${duration(nearest.ns)}), ${cpus(farthest)} farthest (${duration(farthest.ns)}).`;
}

function medians({ classes }: Tour): string {
  return classes.map(({ distance, ns }) => `${distance ?? 'all pairs'} ${duration(ns)}`).join(', ');
}

/** Said where something is missing. */
function coverage(tours: readonly Tour[], cpus: number, { machine }: LabResult): string[] {
  const all = (cpus * (cpus - 1)) / 2;
  const least = Math.min(...tours.map(({ pairs }) => pairs.length));
  const pairs =
    least === all ? [] : [`${least.toLocaleString('en-GB')} of ${all.toLocaleString('en-GB')} pairs were measured.`];
  const { cpus: present } = machine.topology;
  return [...pairs, ...(present > cpus ? [`${cpus} of ${present} CPUs took part.`] : [])];
}

/** Pairs at one distance that are of two kinds: there is a border that the topology does not show. */
function groupsWithin({ classes }: Tour): string[] {
  return classes.flatMap(({ distance, pairs }) => {
    const modes = bimodal(pairs.map(({ ns }) => ns));
    if (modes === null) return [];
    const which = distance === null ? 'The pairs' : `Pairs with “${distance}”`;
    return [`${which} form two groups, ${duration(modes.lowMode)} and ${duration(modes.highMode)}.`];
  });
}

function outliers({ classes }: Tour): string[] {
  const found = strangersOf(classes.filter(({ pairs }) => bimodal(pairs.map(({ ns }) => ns)) === null));
  if (found.length === 0) return [];
  const named = found.slice(0, MOST_NAMED).map(strangerText);
  const more = found.length > MOST_NAMED ? [`${found.length - MOST_NAMED} more`] : [];
  return [`Unusual for their distance: ${[...named, ...more].join('; ')}.`];
}

function strangerText({ pair, usualNs }: Stranger): string {
  return `CPUs ${pair.cpus.join(' and ')}, ${duration(pair.ns)} instead of ${duration(usualNs)}`;
}

const TRUST: Readonly<Record<string, string>> = {
  virtual: 'The hypervisor may present a topology that differs from the hardware.',
  partial: 'Parts of the topology could not be read.',
  contradictory: 'The reported topology contradicts itself.',
  unknown: 'The topology is unknown.',
};
