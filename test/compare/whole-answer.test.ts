/** The headline of a comparison covers all that its page shows, and more input takes none of it away. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { printCollection } from '../../src/cli/results/collect-print.ts';
import { labsOf } from '../../src/cli/results/with-reference.ts';
import { collect } from '../../src/compare/collect/collect.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import type { Doing } from '../labs/invented-runs.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { onMachines } from './lab-screens.ts';
import { sideOf } from './series.ts';

const defaultPlan = (...words: string[]) => plannedFor(words, { coresPerL3: 2 }, ['--pin', 'cores']);
const rings = await plannedFor(['ringbuf']);
const ringRun = (ns: Record<string, number | Doing>) => concludedFrom(rings, (name) => ns[name] ?? 100);
const noisy = (ns: number, factor: number) => ({ ns, noise: (block: number) => (block % 2 ? factor : 1 / factor) });
const without = (run: LabResult, name: string) => ({ ...run, cells: run.cells.filter((own) => own.subject !== name) });
const cached = ringRun({ 'spsc-cached': 20 });

describe('the best strategy', () => {
  test('has the same name in JSON and on the screen', async () => {
    const run = ringRun({ 'spsc-adaptive': 5 });
    const { screen, comparison } = await onMachines(run, run);
    expect(screen(200).join('\n')).toContain('delays items until flush()');
    expect(comparison.bestStrategies?.map(({ workload }) => workload)).toContain(
      'One item at a time, also allowing a strategy that delays items until flush()',
    );
  });

  test('each machine has the time of a strategy that ties everywhere', async () => {
    const planned = await defaultPlan('locks', '--backend', 'wasm');
    const run = (scale: number) =>
      concludedFrom(planned, (name, { threads }) => {
        if (name === 'futex') return 1.2e6 * scale;
        return (name === (threads > 1 ? 'tas' : 'ticket') ? 1e6 : 3e6) * scale;
      });
    const { paragraphs, screen, comparison } = await onMachines(run(1), run(4));
    expect(paragraphs[1]).toBe('For each of the 6 workloads, the same lock wins or ties on both machines.');
    expect(screen().filter((line) => /tas\* \(tied with futex\*\) +1\.0 ms +4\.0 ms$/.test(line))).toHaveLength(5);
    expect(screen(200).join('\n')).toMatch(/in WebAssembly.*ticket \(tied with futex\*\) .*\* .* can starve a thread/s);
    expect(comparison.bestStrategies?.[0]).toMatchObject({
      sharedTies: ['ticket', 'futex'],
      canStarve: ['futex'],
      sides: [{ best: 'ticket' }, { best: 'ticket', fastest: { name: 'ticket', value: '4.0 ms' } }],
    });
  });

  test('a row has the time of the strategy that it names, also where another one is slightly faster', async () => {
    const planned = await defaultPlan('locks', '--backend', 'wasm');
    const run = (times: Record<string, number>) => concludedFrom(planned, (name) => times[name] ?? 9e6);
    const { screen } = await onMachines(run({ mcs: 1.2e6, tas: 1e6 }), run({ mcs: 2e6 }));
    const lines = screen(200).filter((line) => / mcs +\S+ ms +\S+ ms$/.test(line));
    expect(new Set(lines.map((line) => line.split(/ {2,}/).slice(-2).join()))).toEqual(new Set(['1.2 ms,2.0 ms']));
  });

  test.each([
    [['tas', 'ttas', 'mcs'], '3 locks tie'],
    [[], 'all 8 locks tie'],
  ])('the ties %j are counted', async (fastest, text) => {
    const planned = await defaultPlan('locks', '--backend', 'wasm');
    const run = concludedFrom(planned, (name) => (fastest.some((own) => own === name) ? 1e6 : 3e6));
    const screen = (await onMachines(run, run)).screen().join('\n');
    expect(screen).toMatch(new RegExp(`tight loop +${text} `));
    expect(screen).not.toContain('starve');
  });

  test('neither mutex() nor a fair lock is said to starve a thread', async () => {
    const planned = await plannedFor(['locks', '--subjects', 'mutex(),ticket,tas', '--param', 'insideNs=10']);
    const run = concludedFrom(planned, () => 1000);
    expect((await onMachines(run, run)).labs[0].workloads[0].canStarve).toEqual(['tas']);
  });

  test('a noisy winner is marked', async () => {
    const { tableLines } = await onMachines(ringRun({ 'spsc-cached': noisy(5, 3) }), ringRun({ 'spsc-padded': 5 }));
    expect(tableLines(80).join('\n')).toMatch(/spsc-cached +~\d.*~ marks a noisy value/s);
  });

  test('a change in a further table is the headline', async () => {
    const runs = ['ring()', 'ringbuf-js'].map((name) => ringRun({ 'spsc-cached': 20, [name]: 5 }));
    expect((await onMachines(...runs)).paragraphs[1]).toMatch(/differs.*ring\(\) on m0.*20x/);
  });

  test('clear losses of both winners decide, although a slower row is too noisy to rule out', async () => {
    const runs = ['spsc-cached', 'spsc-lamport'].map((name) => ringRun({ [name]: 20, 'spsc-padded': noisy(30, 3) }));
    expect((await onMachines(...runs)).labs[0].workloads[0].verdict).toBe('differs');
  });

  test('a machine on which both winners tie sides with its faster one', async () => {
    const runs = [50, 24, 10].map((ns) => ringRun({ 'spsc-cached': 20, 'spsc-padded': ns }));
    const others = [10, 17, 50].map((ns) => ringRun({ 'spsc-cached': 20, 'spsc-padded': ns }));
    const bestInMiddle = async (all: LabResult[]) => (await onMachines(...all)).labs[0].workloads[0].sides[1]?.best;
    expect([await bestInMiddle(runs), await bestInMiddle(others)]).toEqual(['spsc-cached', 'spsc-padded']);
  });

  test('a clear loss is named even if the other machine lacks the winner', async () => {
    const other = ringRun({ 'spsc-cached': 20, 'spsc-padded': 5, 'ring()': 5 });
    const own = ringRun({ 'spsc-cached': 20, 'ring()': 5 });
    expect((await onMachines(without(own, 'spsc-padded'), other)).paragraphs[1]).toMatch(
      /m1, spsc-cached .*4\.0x.* spsc-padded.* not measured on m0/,
    );
  });

  test('a third machine without the winner leaves the answer', async () => {
    const { paragraphs } = await onMachines(cached, cached, without(cached, 'spsc-cached'));
    expect(paragraphs[1]).toMatch(/^spsc-cached .* m0 and m1\.$/);
  });

  test('collect names a change before the findings, also those of an earlier lab', async () => {
    const unchanged = concludedFrom(await plannedFor(['counters']), (name) => (name === 'striped' ? 20 : 100));
    const folder = temporaryFolder();
    for (const [at, run] of [cached, ringRun({ 'spsc-padded': 20 })].entries()) {
      const machine = { ...run.machine, id: `m${at}`, label: `m${at}` };
      const own = join(folder, `m${at}`);
      mkdirSync(own);
      writeFileSync(join(own, 'rings.json'), JSON.stringify({ ...run, runId: `${at}`, machine }));
      writeFileSync(join(own, 'first.json'), JSON.stringify({ ...unchanged, runId: `${at}-first`, machine }));
    }
    const lines: string[] = [];
    const collected = await collect([folder], new AbortController().signal, () => {});
    printCollection({ columns: 200, colour: false, line: (text = '') => lines.push(text) }, collected);
    expect(lines[lines.indexOf('Findings') + 1]).toMatch(/differs: spsc-cached on m0, but spsc-padded on m1/);
  });
});

test.each([
  [1.02, 'unconfirmed on m1 (no such effect'],
  [3, 'inconclusive on m1'],
])('equal times whose blocks vary by %fx make a finding %s', async (factor, phrase) => {
  expect((await onMachines(cached, ringRun({ 'spsc-cached': noisy(100, factor) }))).lead).toContain(phrase);
});

test('a finding holds on the machines that measured it', async () => {
  expect((await onMachines(cached, cached, without(cached, 'spsc-cached'))).lead).toMatch(
    /holds? on the machines that have a measurement/,
  );
});

test('a simulation that computes fastest leaves the ratio of the real machines', async () => {
  const real = recordedRun('speedup');
  const cells = real.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, durationNs: 3 * trial.durationNs })),
  }));
  const { lead } = await onMachines(real, { ...real, cells }, recordedRun('laptop.suite', 'speedup'));
  expect(lead).toMatch(/m0 is 3\.0x as fast as m1/);
});

describe('barriers', async () => {
  const plans = [await defaultPlan('barriers'), await defaultPlan('barriers', '--backend', 'wasm')];
  const [js, wasm] = plans.map((planned) =>
    concludedFrom(planned, (_, { params, threads }) => {
      const isSlow = threads > 2 ? params.spins !== 0 : params.spins === 0 && !params.workNs;
      return isSlow ? 8e7 : 2e7;
    }),
  );
  const pair = await onMachines(js, js);

  test('an answer on which both machines agree holds, even if it is a tie', () => {
    expect(pair.labs[0].findings.some(({ factors }) => Math.abs(factors[0]!.estimate - 1) < 0.01)).toBe(true);
    expect(pair.paragraphs[2]).toMatch(/^The lab’s \d conclusions hold/);
  });

  test('a third machine with only WebAssembly leaves the tables of two in JavaScript', async () => {
    const [{ shaded, tables }] = (await onMachines(js, js, wasm)).labs;
    expect(shaded[0]?.table).toEqual(pair.labs[0].shaded[0]?.table);
    expect(tables.some(({ title }) => title.includes('WebAssembly'))).toBe(true);
  });
});

test.each([
  [['quick'], 1],
  [['quick', 'default'], 0],
  [['quick', 'thorough'], 0],
] as const)('with the presets %j, a reference machine’s suite stands in for %i labs', (efforts, count) => {
  const runs = efforts.map((effort) => ({ ...cached, config: { ...cached.config, effort } }));
  expect(labsOf([sideOf(runs)], 'quick').size).toBe(count);
});

test('a busy machine makes the answer provisional', async () => {
  const cells = cached.cells.map((cell) => ({ ...cell, lostShare: 0.5 }));
  const busy = { ...cached, cells, environment: { ...cached.environment, otherLoadPct: 50 } };
  expect((await onMachines(cached, busy)).lead).toMatch(/^Provisional: /);
});

test('a table whose only column is a backend names it once', async () => {
  const run = concludedFrom(await plannedFor(['latency', '--backend', 'wasm']), () => 100);
  const { answer } = await onMachines(run, run);
  const titles = answer.opening.labs[0].tables.map(({ title }) => title);
  expect(titles).toContain('Handoff between spinning threads (WebAssembly)');
});
