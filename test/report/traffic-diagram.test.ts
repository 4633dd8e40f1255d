import { expect, test } from 'vitest';
import { panelCharts } from '../../src/report/charts/curves.ts';
import { chartEntries } from '../../src/report/page/chart-entries.ts';
import { renderTraffic } from '../../src/report/traffic/block.ts';
import { transferCurves } from '../../src/report/traffic/curve-chart.ts';
import type { TrafficDiagram } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { recordedRun } from '../results/recorded-runs.ts';

type Lane = TrafficDiagram['lanes'][number];

/** Renders a diagram in which core 1 sends a line to core 0. `marks` are those of core 1. */
function runWith(
  lab: string,
  subject: string,
  marks: Partial<Lane> = {},
  rest: Partial<TrafficDiagram> = {},
  mine: string[] = [],
) {
  const record = recordedRun(lab);
  const cell = record.cells.find((candidate) => candidate.subject === subject && candidate.threads === 2)!.id;
  const [{ durationNs, ops }] = record.cells.find(({ id }) => id === cell)!.trials;
  const counts = { transfers: 3.7, atomicWrites: 2, ns: durationNs / ops };
  const lane = { completedNs: [], atomicWritesNs: [], stalls: [] };
  const diagram: TrafficDiagram = {
    cell,
    name: subject,
    caption: 'The line moves.',
    ...counts,
    durationNs: 200,
    operations: 1,
    lanes: [
      { ...lane, name: 'core 0' },
      { ...lane, name: 'core 1', completedNs: [90], ...marks },
    ],
    messages: [{ line: 'state', from: 1, to: 0, sentNs: 100, arrivedNs: 150, invalidated: [] }],
    curve: [],
    ...rest,
  };
  const run = upgradeRun({ ...record, traffic: { cases: [{ cell, ...counts }], diagrams: [diagram] } });
  return { ...run, request: { ...run.request, choice: { ...run.request.choice, mine } } };
}

function render(...example: Parameters<typeof runWith>): string {
  const block = renderTraffic(runWith(...example));
  return block === false ? '' : block.text;
}

test('the transfers by thread count are a simulated curve, in which the user’s own algorithm stands out', () => {
  const curve = [{ threads: 8, transfers: 12.345, atomicWrites: 1, ns: 50 }];
  const chartWith = (mine: string[]) => {
    const run = runWith('locks', 'ticket', {}, { curve }, mine);
    return panelCharts(transferCurves(run, run.traffic!.diagrams)!, { heightPx: 300 })[0];
  };
  expect(chartEntries(chartWith([])).at(-1)).toMatchObject({
    x: 8,
    value: 12.345,
    quantity: 'transfers',
    source: 'simulated',
  });
  expect([['ticket'], ['hemlock']].map((mine) => chartWith(mine).data.datasets[0].isEmphasized)).toEqual([true, false]);
});

function laneYs(svg: string): number[] {
  return [...svg.matchAll(/class="lane" d="M0 (\d+)/g)].map(([, y]) => Number(y));
}

test('an arrow points from the sender to the receiver, forward in time', () => {
  const svg = render('locks', 'ticket');
  const [receiver, sender] = laneYs(svg);
  expect(svg).toMatch(new RegExp(`marker-end=[^>]+><line x1="50.0%" y1="${sender}" x2="75.0%" y2="${receiver}"`));
});

test('a hold is a bar on the lane of the holder', () => {
  const svg = render('locks', 'ticket', { holds: [{ fromNs: 20, toNs: 80 }] });
  const [, top, height] = /class="hold" d="M20 ([\d.]+)H80v(\d+)/.exec(svg)!.map(Number);
  expect(top + height / 2).toBe(laneYs(svg)[1]);
  expect(svg).toContain('holds the lock');
  expect(svg).toContain('The lock is held by core 1.');
});

test('in a file without holds, a dot is called a release', () => {
  const svg = render('locks', 'ticket');
  expect(svg).toContain('●</span> lock released');
  expect(svg).not.toContain('holds the lock');
});

test('a round has its number in its middle, and a line joins the ends of an episode', () => {
  const svg = render(
    'barriers',
    'dissemination',
    { rounds: [{ fromNs: 30, toNs: 90, round: 2 }] },
    { episodeEndsNs: [[70, 90]] },
  );
  expect(svg).toMatch(/class="round-number" x="30.0%" y="\d+">2</);
  expect(svg).toMatch(/class="episode" x1="35.0%" y1="\d+" x2="45.0%"/);
});

test('a stored diagram of a CAS loop is not drawn', () => {
  expect(render('counters', 'cas-loop')).toBe('');
  expect(render('counters', 'fetch-add')).toContain('<figure ');
});

test('only a ring has simulated counts', () => {
  expect(render('ringbuf', 'spsc-cached')).toContain('3.7 transfers');
  expect(render('locks', 'ticket')).not.toMatch(/3\.7|explain/);
  expect(render('false-sharing', 'striped')).not.toMatch(/3\.7|explain/);
});
