/** What the lab measures beside latencies: slow requests against the law, copies, and means of percentiles. */
import type { EventcountSpec } from '../../src/contract.ts';
import type { Findings } from '../../src/lab/findings.ts';
import { medianOf, type Quantity, TAIL } from '../../src/lab/quantities.ts';
import type { Cell, Figure } from '../../src/results/format/schema.ts';
import { type SlowRequests, slowRequests } from '../../src/results/slow-requests.ts';
import type { Ratio } from '../../src/results/summary.ts';
import { wilsonInterval } from '../../src/stats/wilson.ts';

/** Within this factor the law holds: of 300 slow requests the interval is 11 % wide each way. */
const CLOSE = 4 / 3;

/** Copies that backups got, in terms of the requests that servers get anyway. */
export const EXTRA_LOAD: Quantity = {
  id: 'extra-load',
  unit: 'share',
  measure(_found, { cell: { params, trials } }) {
    const requests = trials.reduce((sum, { ops }) => sum + ops * params.servers, 0);
    const copies = trials.reduce((sum, { figures }) => sum + (figures?.copies ?? 0), 0);
    return requests === 0 ? null : wilsonInterval(copies, requests);
  },
};

export const SLOW_SHARE: Quantity = {
  id: 'slow-requests',
  unit: 'share',
  measure: (_found, { cell }) => slowRequests(cell)?.measured ?? null,
};

/** The mean of the servers' p99s in terms of the p99 of all requests. */
export const MEAN_OF_P99S = medianOf(
  'mean-of-p99s',
  'x',
  ({ figures }) => (figures?.meanOfP99sNs ?? Number.NaN) / (figures?.p99Ns ?? Number.NaN),
);

function counted(found: Findings, section: string): (SlowRequests & { readonly cell: Cell })[] {
  return found.rows<EventcountSpec>(section, 'js').flatMap(({ cell }) => {
    const slow = slowRequests(cell);
    return slow ? [{ ...slow, cell }] : [];
  });
}

/** All requests together, whatever their fan-out. */
export function againstLaw(found: Findings, section: string): Figure[] {
  const cells = counted(found, section);
  const [all, slow, expected] = cells.reduce(
    (sums, { requests, measured, expected }) => [
      sums[0] + requests,
      sums[1] + Math.round(measured.estimate * requests),
      sums[2] + expected * requests,
    ],
    [0, 0, 0],
  );
  if (all === 0) return [];
  const [estimate, low, high] = Object.values(wilsonInterval(slow, all)).map((share) => (share * all) / expected);
  return [
    {
      cells: cells.map(({ cell }) => cell.id),
      label: 'slow requests, measured / expected',
      quantity: 'slow-requests',
      unit: 'x',
      ...{ estimate, low, high },
      required: { above: 1 / CLOSE, below: CLOSE },
    },
  ];
}

/** What fan-out does to the tail, and what copies gain and cost: all four figures, or none. */
export function gainAndPrice(found: Findings, fanOut: string, hedging: string): Figure[] {
  const rows = found.rows<EventcountSpec>(hedging, 'js');
  const hedged = rows.find(({ cell }) => cell.params.copyAfterUs > 0);
  const plain = rows.find(({ cell }) => cell.params.backups === 0);
  const slow = [hedged?.cell.params.servers, 1].flatMap((servers) =>
    counted(found, fanOut)
      .filter(({ cell }) => cell.params.servers === servers)
      .map(({ cell, measured }) => inHundred([cell.id], 'slow-requests', measured)),
  );
  const gain = found.figure(plain, hedged, {}, TAIL);
  const price = hedged && EXTRA_LOAD.measure(found, hedged, undefined);
  if (slow.length < 2 || gain.length === 0 || !price) return [];
  return [...slow, ...gain, inHundred([hedged.cell.id], EXTRA_LOAD.id, price)];
}

function inHundred(cells: string[], quantity: string, { estimate, low, high }: Ratio): Figure {
  const [share, from, to] = [estimate, low, high].map((part) => part && part * 100);
  return { cells, quantity, unit: 'in 100', estimate: share ?? 0, low: from, high: to };
}
