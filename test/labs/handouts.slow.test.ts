/** The handouts agree with what their commands show on two CPUs. */
import { expect, test } from 'vitest';
import { formOf } from '../../src/course/predict/form.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { findLabs } from '../../src/lab/find.ts';
import { checkHandout } from './handout-checks.ts';
import { OTHER_MACHINES, planOfCommand, runOf, TWO_CPUS } from './handout-runs.ts';
import { handoutRounds } from './handout-text.ts';
import { recordOf, subjects } from './invented-runs.ts';

const labs = await findLabs();

test.for([...labs.values()])('$name', (lab) => checkHandout(lab, TWO_CPUS));

test.for(OTHER_MACHINES)('on $name, the first command of the locks contends with two threads', async (machine) => {
  const [{ command }] = await handoutRounds('locks');
  const { sections, cells } = runOf(labs.get('locks')!, command, machine).record;
  const ids = sections.find(({ id }) => id === 'contended')!.cells;
  expect(new Set(cells.filter(({ id }) => ids.includes(id)).map(({ threads }) => threads))).toEqual(new Set([2]));
});

test('a quick ladder compares a local add with a message in WebAssembly', () => {
  const { record } = runOf(labs.get('ladder')!, 'npm run lab:ladder -- --quick', TWO_CPUS);
  const bars = record.overview!.tables.map(({ rows, barColumn }) => rows.map(({ cells }) => cells[barColumn]));
  expect(bars.flat()).not.toContain('ladder/operation.line-state/add/js/2/cores/state=0');
  expect(bars).toContainEqual(
    expect.arrayContaining([
      'ladder/operation.line-state/add/wasm/2/cores/state=0',
      'ladder/signal.ping-pong/cas-one-line/wasm/2/cores',
    ]),
  );
});

test('false sharing that is lost in the noise favours neither backend', async () => {
  const { command, asked } = (await handoutRounds('false-sharing'))[1];
  const record = recordOf(planOfCommand(labs.get('false-sharing')!, command, TWO_CPUS), ({ params }) => ({
    ns: params.strideBytes === 4 ? 11 : 10,
    noise: (block) => (block % 2 === 0 ? 0.8 : 1.2),
  }));
  const form = formOf(asked.find(({ prediction }) => prediction.part === 'more nanoseconds')!.prediction);
  for (const answer of ['JavaScript', 'WebAssembly', 'neither'])
    expect(form.read(answer)?.(new Findings(record, subjects)).verdict, answer).toBe('undecided');
});
