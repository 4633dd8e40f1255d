/** The latency between all pairs of CPUs: a heat map for each side, all on one colour scale. */

import { duration } from '../../io/quantity.ts';
import { heatChart, stepsOf } from '../../report/charts/heat-chart.ts';
import type { ViewResult } from '../../report/charts/view.ts';
import { orderCpus } from '../../results/values/cpu-order.ts';
import { pairsAcrossRuns, shownTour } from '../../results/values/pair-matrix.ts';
import type { ComparedSection } from '../shared/cases/sections.ts';
import type { LabComparison } from '../shared/schema.ts';

/** About square where two stand side by side. */
const MAX_HEIGHT_PX = 520;

export interface HeatMap extends ViewResult {
  readonly side: number;
  /** Names the machine, for a saved copy. */
  readonly title: string;
}

/** Of the first case that all sides toured, across each side's runs. Empty without one. */
export function heatMapsOf({ rows }: ComparedSection, { sides }: LabComparison): HeatMap[] {
  const row = rows.find(({ cell, result }) => cell.pairs !== undefined && result.against.length > 0);
  const tours = (row?.occurrences ?? []).flatMap((own, side) => {
    const topology = own.at(-1)?.record.machine.topology ?? null;
    const places = topology?.places ?? [];
    const pairs = pairsAcrossRuns(
      own.map(({ cell }) => cell),
      places,
    );
    return pairs.length === 0 ? [] : [{ side, places, ...shownTour(row?.label ?? '', pairs, topology) }];
  });
  if (tours.length === 0) return [];
  const steps = stepsOf(tours);
  return tours.map((tour) => {
    const order = orderCpus([...new Set(tour.pairs.flatMap(({ cpus }) => cpus))], tour.places);
    const medians = tour.classes.map(({ distance, ns }) => `${distance ?? 'all pairs'} ${duration(ns)}`);
    const sample =
      order.cpus.length < tour.places.length ? ` (${order.cpus.length} of ${tour.places.length} CPUs)` : '';
    const sentence = `${tour.name} on ${sides[tour.side].title}${sample}, medians: ${medians.join(', ')}.`;
    const chart = heatChart([tour], order, steps);
    return {
      side: tour.side,
      title: `Latency between CPUs on ${sides[tour.side].title}`,
      sentence,
      chart: {
        ...chart,
        options: { ...chart.options, panel: sides[tour.side].title },
        heightPx: Math.min(chart.heightPx, MAX_HEIGHT_PX),
      },
      table: null,
    };
  });
}
