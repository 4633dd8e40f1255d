import { expect, test } from 'vitest';
import { textWidth } from '../../src/io/text-width.ts';
import { runColumns } from '../../src/net/columns.ts';
import { gridRun, lineRun, paxosRun } from './runs.ts';

test('a column for each node; what a step sends to several nodes shares a row', () => {
  expect(runColumns(lineRun(3), 100).join('\n')).toMatchInlineSnapshot(`
    "    ms  n0                               n1                               n2
         0                                   → n0, n2 broadcast message 1
       100  ← n1 broadcast message 1
                                                                              ← n1 broadcast message 1

    → to, ← from."
  `);
});

test('a run without messages needs no explanation of arrows', () => {
  const notes = [{ node: 'a', atMs: 1, step: 1, text: 'reads x' }];
  const run = { nodes: ['a'], trace: { flights: [], notes }, faults: [] };
  expect(runColumns(run, 60)).toEqual(['    ms  a', '     1  ● reads x']);
});

test('losses, repeated messages and faults are told apart', () => {
  const text = runColumns(
    lineRun(3, [
      { kind: 'drop', startMs: 0, endMs: 50, to: 'n0' },
      { kind: 'duplicate', startMs: 0, endMs: 50, to: 'n2' },
      { kind: 'crash', startMs: 50, endMs: 150, nodes: ['n2'] },
    ]),
    100,
  ).join('\n');
  expect(text).toMatchInlineSnapshot(`
    "    ms  n0                               n1                               n2
         0  begins: messages to n0 are lost
            begins: messages to n2 come twice
                                             → n0 (lost), n2 broadcast message 1
        50  ends: messages to n0 are lost
            ends: messages to n2 come twice
                                                                              begins: crash
       100                                                                    ← n1 broadcast message 1
                                                                                (lost: n2 is down)
                                                                              ← n1 broadcast message 1
                                                                                (lost: n2 is down)

    → to, ← from."
  `);
});

test.for([40, 60, 100, 200])('nothing is wider than %i columns', (columns) => {
  for (const run of [lineRun(3), lineRun(12), paxosRun(1)])
    for (const line of runColumns(run, columns)) expect(textWidth(line)).toBeLessThanOrEqual(columns);
});

test('of a long run the end is shown', () => {
  const run = gridRun();
  const text = runColumns(run, 100);
  const lastMs = Math.max(...run.trace.flights.map(({ arrivedMs }) => arrivedMs ?? 0));
  expect(text[0]).toMatch(/^The last 50 of \d+ events:$/);
  expect(text.join('\n')).toContain(`\n  ${Math.round(lastMs)}  `);
  expect(text.length).toBeLessThan(70);
});

test('a message cannot steer the terminal', () => {
  const { nodes, trace, faults } = lineRun(2);
  const flights = trace.flights.map((flight) => ({ ...flight, message: { type: '\u001b[2J\nx' } }));
  expect(runColumns({ nodes, trace: { ...trace, flights }, faults }, 80).join('\n')).not.toContain('\u001b');
});
