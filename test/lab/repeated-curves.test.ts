/** A thread sweep of named rows shows each curve once. */
import { expect, test } from 'vitest';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { concludedFrom, plannedFor } from './invented-experiments.ts';

test.for([
  ['counters --subjects fetch-add,striped,register --section adding --backend wasm', 'striped'],
  ['counters --subjects fetch-add,striped --section adding', 'striped'],
  ['counters --subjects fetch-add,striped --backend wasm --quick', 'striped'],
  ['barriers --subjects central,dissemination --section scaling', 'dissemination'],
])('%s', async ([command, winner]) => {
  const planned = await plannedFor(command.split(' '), undefined, ['--threads', '1,2,4', '--pin', 'cores']);
  const { overview, headline } = concludedFrom(planned, (name) => (name === winner ? 100 : 300));
  const { tables } = overview;
  const findings = screenFindings(overview);
  const cases = tables.map(({ rows }) => new Set(rows.flatMap(({ cells }) => cells).filter(Boolean)));
  const repeated = tables.filter((_, at) => cases.toSpliced(at, 1).some((other) => cases[at].isSubsetOf(other)));
  expect(repeated.map(({ title }) => title)).toEqual([]);
  expect(headline).toContain(`${winner} is 3.0x`);
  expect(findings.some(({ cause }) => cause)).toBe(true);
  for (const { table, figure } of findings) expect(cases[table]).toContain(figure.cells[0]);
});
