/** What the real labs make of ordinary questions, with invented times. */
import { expect, test } from 'vitest';
import { FLAGS, readRunRequest } from '../../../src/cli/lab/request.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import { conclude } from '../../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../../src/lab/find.ts';
import { type PlannedLab, planLab } from '../../../src/lab/measure/measure.ts';
import type { PlannedCell } from '../../../src/lab/plan/plan.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { recordOf, subjects } from '../../labs/invented-runs.ts';

const labs = await findLabs();

/** As on a real machine with four CPUs. */
async function planned(command: string): Promise<PlannedLab> {
  const [name, ...flags] = command.split(' ');
  const lab = labs.get(name)!;
  const request = await readRunRequest(lab, readArguments([...flags, '--quick', '--machine', 'core:4 pu:1'], FLAGS));
  return planLab(lab, { ...request, choice: { ...request.choice, backends: ['js', 'wasm'], isSimulated: false } });
}

async function answer(command: string, nsOf: (cell: PlannedCell) => number): Promise<string | undefined> {
  const run = await planned(command);
  const record = recordOf(run, (cell) => ({ ns: nsOf(cell) }));
  const { findings } = conclude(run.lab, record, subjects).overview;
  return findings.find(({ section }) => section === record.sections[0].id)?.sentence;
}

test.for([
  ['ringbuf --capacity 16,1024 --subjects spsc-cached,spsc-lamport', ['spsc-cached', 'spsc-lamport']],
  ['ringbuf --param messageBytes=64KB --subjects ring,post-message', ['postMessage', 'ring()']],
  ['ringbuf --param messageBytes=16,64 --subjects spsc-bytes', ['spsc-bytes']],
  ['ringbuf --param producers=1-4 --subjects mpmc-mutex', ['mpmc-mutex']],
  ['ringbuf --param producers=4 --param consumers=1,4', ['ring(mpmc-mutex)', 'ring(mpmc-vyukov)']],
  ['ringbuf --section many-to-many --threads 2,4,8 --param capacitySlots=64 --subjects ms-queue', ['ms-queue']],
  ['locks --threads 1,8 --param insideNs=50 --subjects mcs', ['mcs']],
  ['batching --section locks --param batch=1,8 --subjects mcs', ['mcs']],
  [
    'ringbuf --section load --param workNs=0,9 --param burstItems=1,2 --subjects ring',
    ['blocks its thread', 'event loop'].flatMap((waits) =>
      [1, 2].map((items) => `ring() (${waits}, burst items ${items})`),
    ),
  ],
] as const)('%s has whole rows', async ([command, labels]) => {
  const run = await planned(command);
  const [{ rows }] = summarize(recordOf(run, () => ({ ns: 100 })));
  expect([...new Set(rows.map(({ label }) => label))].sort()).toEqual(labels);
  expect(run.omissions).toEqual([]);
});

test.for([
  ['ringbuf --param consumers=1,2,4 --subjects mpsc-vyukov,ms-queue', 'mpsc-vyukov with consumers=2,4', /one consumer/],
  ['ringbuf --section capacity --subjects ring,spsc-bytes', 'spsc-bytes', /--section records/],
  ['locks --section choosing --threads 2,4', '--threads 2', /--param threads=2,4/],
  ['locks --param spins=1,2 --subjects tas', '--param spins', /none of the measured/],
  ['locks --capacity 64', '--capacity 64', /no section/],
] as const)('%s says what it skips', async ([command, what, reason]) => {
  expect((await planned(command)).omissions).toEqual([{ what, reason: expect.stringMatching(reason) }]);
});

test('ring() runs as many consumers as its column says, and seesAll is still accepted', async () => {
  const { plan } = await planned(
    'ringbuf --section many-to-one --param producers=2,consumers=2,3,seesAll=0 --subjects ring-mpmc-mutex',
  );
  expect(plan.cells.map(({ threads }) => threads)).toEqual([4, 5]);
});

test('a user’s variant of an algorithm is measured where a lab names the original', async () => {
  const { lab, request } = await planned('batching');
  const ticket = request.registry.ofKind('lock').find(({ spec }) => spec.name === 'ticket')!;
  const own = { subjects: [{ ...ticket, spec: { ...ticket.spec, name: 'mine' } }], scenarios: [] };
  const { plan } = planLab(
    { ...lab, own },
    { ...request, choice: { ...request.choice, subjects: ['mine'], mine: ['mine'] } },
  );
  expect(plan.sections.map(({ spec }) => spec.id)).toEqual(['locks']);
});

test('how a queue scales', async () => {
  expect(await answer('ringbuf --section scaling', ({ threads }) => 10 * threads)).toMatch(
    /With 1 producer and 1 consumer, .* 4(\.0)?x as fast as with 4 producers and 4 consumers \(oversubscribed\)/,
  );
});

test.for(['producers=3', 'producers=3,consumers=1', 'consumers=2,seesAll=0'])(
  '--param %s measures the section about producers and consumers',
  async (values) => {
    const { plan } = await planned(`ringbuf --param ${values}`);
    expect(plan.sections.map(({ spec }) => spec.id)).toEqual(['scaling-custom']);
  },
);
