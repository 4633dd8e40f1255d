/** Signals to a run of a lab (Ctrl-C and a reader that goes away: test/cli/lab/run-endings.deep.test.ts). */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findDoubts } from '../../src/results/caveats/doubts.ts';
import type { RunFields } from '../../src/results/format/schema.ts';
import { commandOf, ended, startLab } from '../cli/lab-process.ts';
import { storedRun } from '../results/stored.ts';
import { temporaryFolder } from '../temporary-folder.ts';

/** One ring, whose throughput and round trip are visited six times. */
const SHORT = ['ringbuf', '--quick', '--backend', 'js', '--pin', 'none', '--subjects', 'spsc-lamport'];

const hasSignals = process.platform !== 'win32';
if (!hasSignals) console.log('skipped: there are no signals on Windows');

/** All records below the folder. Whatever else lies there must be a page of one of them. */
function recordsIn(out: string): RunFields[] {
  const folder = join(out, 'ringbuf');
  const files = existsSync(folder) ? readdirSync(folder) : [];
  const records = files.filter((name) => name.endsWith('.json'));
  const pages = records.flatMap((name) => ['.html', '.png'].map((end) => name.replace('.json', end)));
  expect(
    files.filter((name) => !records.includes(name) && !pages.includes(name)),
    'files that belong to no record',
  ).toEqual([]);
  return records.map((name) => storedRun(readFileSync(join(folder, name), 'utf8')));
}

/** Resolves when a visit is under way that is not the first. */
async function measuring(lab: ChildProcess): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  let said = '';
  lab.stderr?.on('data', (text: string) => {
    said += text;
    if (/[1-9]\d % done/.test(said)) resolve();
  });
  lab.once('close', () => reject(new Error(`The lab ended before it measured: ${said}`)));
  await promise;
}

function start(out: string): { lab: ChildProcess; end: ReturnType<typeof ended> } {
  const lab = startLab(...SHORT, '--out', out);
  onTestFinished(() => {
    if (lab.exitCode === null && lab.signalCode === null) process.kill(-lab.pid!, 'SIGKILL');
  });
  return { lab, end: ended(lab) };
}

// Who ends ends whole: `ended` waits until nobody holds the run's stdout and stderr, threads and child processes included.
describe.skipIf(!hasSignals)('a run that is', () => {
  test.for([
    ['told to end', 'SIGTERM'],
    ['left by its terminal', 'SIGHUP'],
  ] as const)('%s keeps the finished cases, marks the record as incomplete and exits with 130', async ([, signal]) => {
    const out = temporaryFolder();
    const { lab, end } = start(out);
    await measuring(lab);
    lab.kill(signal); // to the first process alone, as a supervisor does
    const { code, stdout } = await end;
    expect(code).toBe(130);
    expect(stdout).toContain('Interrupted');
    const [{ complete, cells }] = recordsIn(out);
    expect(complete).toBe(false);
    expect(cells.every(({ error, checks }) => error === undefined && checks.invariantsHeld)).toBe(true);
  });

  test.for([[[]], [['--runs', '2']]])('writing to a file survives a hang-up, as under nohup %j', async ([flags]) => {
    const out = temporaryFolder();
    const log = openSync(join(out, 'nohup.out'), 'w');
    const [program, ...first] = commandOf('lab');
    const lab = spawn(program, [...first, ...SHORT, ...flags, '--out', out], {
      detached: true,
      stdio: ['ignore', log, 'pipe'],
    });
    closeSync(log);
    const end = ended(lab);
    await measuring(lab);
    process.kill(-lab.pid!, 'SIGHUP');
    expect((await end).code).toBe(0);
    expect(new Set(recordsIn(out).map(({ complete }) => complete))).toEqual(new Set([true]));
  });

  test('killed keeps its finished blocks, and leaves no process behind', async () => {
    const out = temporaryFolder();
    const { lab, end } = start(out);
    await measuring(lab);
    // The share of the time does not say when the first block ends.
    const isSaved = () => readdirSync(out, { recursive: true }).some((name) => String(name).endsWith('.json'));
    await expect.poll(isSaved, { timeout: 30_000 }).toBe(true);
    process.kill(-lab.pid!, 'SIGKILL');
    const { code } = await end;
    expect(code).not.toBe(0);
    const [{ complete, cells }] = recordsIn(out);
    expect([complete, cells[0].trials[0].block]).toEqual([false, 0]);
  });

  test('ended before it measures leaves no result', async () => {
    const out = temporaryFolder();
    const { lab, end } = start(out);
    await sleep(100);
    process.kill(-lab.pid!, 'SIGTERM');
    const { code } = await end;
    expect(code).not.toBe(0);
    expect(recordsIn(out).filter(({ complete }) => complete)).toEqual([]);
  });

  test('stopped and continued ends well; a trial that stood still is kept, and the cell is doubted', async () => {
    const stoppedMs = 600;
    const out = temporaryFolder();
    const { lab, end } = start(out);
    await measuring(lab);
    process.kill(-lab.pid!, 'SIGSTOP');
    await sleep(stoppedMs);
    process.kill(-lab.pid!, 'SIGCONT');
    const { code, stderr } = await end;
    expect(code, stderr).toBe(0);
    const [record] = recordsIn(out);
    expect(record.complete).toBe(true);
    expect(record.durationMs).toBeGreaterThan(stoppedMs);
    const [cell] = record.cells;
    expect({ error: cell.error, trials: cell.trials.length }).toEqual({
      error: undefined,
      trials: record.config.trials,
    });
    // The stop may have met a trial or the time between two.
    const stoodStill = cell.trials.some(({ durationNs }) => durationNs > (stoppedMs * 1e6) / 2);
    const codes = findDoubts(cell, record).map(({ code }) => code);
    if (stoodStill) expect(codes).toContain('noise/spread');
  });
});
