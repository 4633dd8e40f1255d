/** A lab's page opens with what says the most, and shows each table once. */
import { expect, test } from 'vitest';
import { renderPage } from '../../../src/report/page/page.ts';
import { concludedFrom, plannedFor } from '../../lab/invented-experiments.ts';

const planned = await plannedFor(['speedup'], { coresPerL3: 2 }, ['--pin', 'cores']);
const run = concludedFrom(planned, (_, { threads }) => 2e7 / threads);
const page = await renderPage(run, { fileName: 'speedup.json', sha256: '' });

test('a speedup on two CPUs opens with its table, not with a curve of two points', () => {
  expect(/<figure[^>]*>/.exec(page.slice(page.indexOf('<h1')))?.[0]).toContain('board');
});

test('the choice has one table', () => {
  const [part] = page.split('id="choice"')[1].split('</section>');
  expect(part.replaceAll(/<details.*?<\/details>/gs, '').match(/<table/g)).toHaveLength(1);
});
