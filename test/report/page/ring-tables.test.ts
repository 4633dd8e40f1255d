/** The ring lab's tables on a machine with several distances. */
import { expect, test } from 'vitest';
import { tablePlaces } from '../../../src/report/page/overview.ts';
import type { LabResult, Traffic } from '../../../src/results/format/schema.ts';
import { inventedScreen, MACHINES } from '../../labs/invented-screens.ts';

const { record: measured } = inventedScreen('ringbuf', MACHINES['two sockets'], () => 50);
const counts = { cell: measured.overview.tables[0].rows[0].cells[0], ns: 50, transfers: 2, atomicWrites: 2 };
const record: LabResult = { ...measured, traffic: { cases: [counts], diagrams: [] } as unknown as Traffic };

test('the table by distance and the curve come before the diagrams', () => {
  const titles = tablePlaces(record, null).opening.map((at) => record.overview.tables[at].title);
  expect(titles).toContain('By distance between the two threads');
  expect(titles).toContain('N producers and N consumers, by total threads');
});
