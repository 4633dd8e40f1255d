/** What flags do to the labs that open with a table of workloads. */
import { expect, test } from 'vitest';
import { screenOf } from '../../../src/cli/lab/print.ts';
import { NO_CONCLUSION } from '../../../src/lab/conclude/concluded.ts';
import { concludedFrom, experiment, plannedFor } from '../../lab/invented-experiments.ts';

const planDefault = (command: string) => plannedFor(command.split(' '), { coresPerL3: 2 }, ['--pin', 'cores']);
const sectionsOf = async (command: string) => (await planDefault(command)).plan.sections.map(({ spec }) => spec.id);

test.for([
  ['counters', 'thinkNs', 'counter()'],
  ['barriers', 'workNs', 'central'],
])('a sweep of %s says from which %s the choice stops mattering', async ([lab, param, best]) => {
  const { headline } = await experiment(
    [lab, '--param', `${param}=0,100,10us`],
    (name, { params }) => params[param] + (name === best ? 100 : 400),
  );
  expect(headline).toMatch(/4\.0x.*10 µs.*within 3(\.0)? %/);
});

test('named rows and thread counts leave out a supplement, unless it is named too', async () => {
  const command = 'counters --subjects counter(),counter(threads) --threads 1,2';
  expect(await sectionsOf(command)).not.toContain('shard-count');
  expect(await sectionsOf(`${command} --section shard-count`)).toContain('shard-count');
});

test('two ids are two sections, even if they spell the title of a third', async () => {
  const sections = await sectionsOf('barriers --section long-phases,oversubscribed');
  expect(sections.sort()).toEqual(['long-phases', 'oversubscribed']);
});

test('--verbose keeps the counts that explain the first table', async () => {
  const planned = await planDefault('barriers --backend js');
  const { tables } = screenOf(
    planned.lab,
    concludedFrom(planned, () => 1e6),
    { ...planned.request, verbose: true },
  );
  expect(tables.map(({ title }) => title)).toContainEqual(expect.stringMatching(/^Sleeps /));
});

test('an interrupt before the first table does not print every section instead', async () => {
  const planned = await planDefault('counters --backend js');
  const early = { ...concludedFrom(planned, () => 1e6), ...NO_CONCLUSION };
  const isWhole = (complete: boolean) =>
    screenOf(planned.lab, { ...early, complete }, { ...planned.request, verbose: false }).isWhole;
  expect([isWhole(true), isWhole(false)]).toEqual([true, false]);
});
