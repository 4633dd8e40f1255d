/** Each lab's one screen, from recorded trials. */

import { expect, test } from 'vitest';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { textWidth } from '../../src/io/text-width.ts';
import { discover } from '../../src/kernel/registry.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import { MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { findingText } from '../../src/results/text/finding-text.ts';
import { recordedRun, withSteadyControl } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';
import { takeawaysOf } from './outcomes.ts';

const [labs, registry] = await Promise.all([findLabs(), discover()]);

const anew = (record: LabResult): LabResult => concluded(labs.get(record.lab.name)!, record, subjects);

function printed(record: LabResult, columns: number = 80, verbose: boolean = false): string {
  const lines: string[] = [];
  const output = { columns, colour: false, line: (text = '') => void lines.push(text) } as unknown as Output;
  printResult(output, record, screenOf(labs.get(record.lab.name)!, record, { verbose, registry }), {});
  return lines.join('\n');
}

const DECISIONS: Readonly<Record<string, RegExp>> = {
  barriers: /the spinning barrier central takes \S+ as long .* use barrier\(\)/,
  batching: /at least \S+ µs of work per barrier/,
  counters: /cas-loop .* cas-backoff .* fetch-add .* striped .* backoff makes a CAS loop .* use counter\(\)/,
  delegation: /a mutex is 1\.4x as fast as flat combining.* use mutex\(\)/,
  'false-sharing': /4 bytes apart take \S+ as long as 64 bytes apart/,
  ladder: /Starting a worker is far slower/,
  latency: /\(32 ns one way\) takes/,
  'line-state': /6\.6x as long/,
  litmus: /store buffering 46 % .* store buffer for its cache line/,
  locks: /mcs-park is far slower than futex.* k\/s against \S+ M\/s.* must wake the next thread.* use mutex\(\)/,
  numa: /one NUMA node/,
  pinning: /Pinning .* a round trip .* far slower with both threads pinned on one CPU .* µs against \d+ ns/,
  replication: /Raft on 4 threads that share 2 CPUs/,
  ringbuf:
    /spsc-lamport .* spsc-padded .* spsc-cached .* backs off for .* make a ring .* The fastest ring is .* 37x.* use ring\(\)/,
  rwlocks: /hazard is 3\.1x .* use rwlock\(\)/,
  speedup:
    /Speedup by length of a unit .* Mandelbrot set is \S+ as fast with 2 threads .* busiest thread does 8\d %.* use team\(\)/,
  structures: /ring\(mpmc-vyukov\) is 2\.0x .* use ring\(\)/,
  tail: /Without hedging.* coordinated omission/,
  waiting: /After a wait of 100 µs, waking a spinning thread is/,
};

test('every lab has an expected decision', () => {
  expect(Object.keys(DECISIONS).sort()).toEqual([...labs.keys()].sort());
});

test.for([...labs.keys()])('%s says what to do on one screen', (name) => {
  const record = anew(withSteadyControl(recordedRun(name)));
  const screen = printed(record);
  expect(screen.replaceAll(/\s+/g, ' ')).toMatch(DECISIONS[name]);
  expect(screen).toMatch(/Threads were pinned|Pinned threads ran|Threads ran without pinning/);
  expect(screen).not.toMatch(/threads pay|undefined|NaN|\d\n *(?:[nµm]s|%)/);
  for (const columns of [40, 80]) {
    const wide = printed(record, columns)
      .split('\n')
      .filter((line) => textWidth(line) > columns);
    expect(wide.filter((line) => !/^ {2}(?:import |const |threads\.)/.test(line))).toEqual([]);
  }
  const answered = new Set(takeawaysOf(record).map(({ section }) => section));
  expect([...answered]).toEqual(record.sections.map(({ id }) => id));
  const prose = [screen.split('all tables and settings.')[1], ...record.overview.findings.map(findingText)];
  expect(prose.join(' ').replaceAll(/\((?:95.% CI |[\d.]+x[ \n])[^)]*\)/g, '')).not.toMatch(/\b0\.\d+x|\.\d\dx/);
});

test('the stored recommendation keeps barrier() too, and --verbose has every table', () => {
  const record = anew(recordedRun('barriers'));
  expect(record.overview.choice?.cell).toContain('barrier()');
  for (const { title } of record.sections) expect(printed(record, 80, true)).toContain(title);
});

test('a failed case is named, although no table of the screen has it', () => {
  const record = recordedRun('counters');
  const cells = record.cells.map((cell) => (cell.subject === 'locked' ? { ...cell, error: 'It hung.' } : cell));
  expect(printed(anew({ ...record, cells }), 200)).toMatch(/locked with \d threads?.*: It hung\./);
});

test('a simulation recommends nothing within its own error', () => {
  const record = recordedRun('structures');
  const cells = record.cells.map((cell) => {
    const costNs = cell.subject === 'ring(mpmc-vyukov)' ? 950 * MODEL_MARGIN.rings : 1000;
    const trials = cell.trials.map((trial) => ({ ...trial, ops: Math.round(trial.durationNs / costNs) }));
    return { ...cell, trials, simulated: true as const };
  });
  const { choice } = anew({ ...record, cells }).overview!;
  expect(choice?.sentence).toMatch(/may be slower than .* within the model’s error/);
  expect(choice?.alternative).toBeUndefined();
});
