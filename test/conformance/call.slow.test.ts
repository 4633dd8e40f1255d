/** Every call, near and far: replies belong to their requests, and nothing is left when the caller's thread has gone. */
import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { OpenCell } from '../../src/lab/harness/cell.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import type { Asked } from './call-roles.ts';
import { subjectsUnderTest } from './subjects.ts';
import { runTogether } from './threads.ts';

const ROLES = new URL('./call-roles.ts', import.meta.url);
const VALUES = [0, 1, -1, 41, 2 ** 31 - 1, -(2 ** 31)];
const TRIAL_MS = 5;

const hasThreadList = existsSync('/proc/self/task');
const threads = (): number => (hasThreadList ? readdirSync('/proc/self/task').length : 0);

const registry = await discover();
const scenarios = registry.scenarios.filter(({ spec }) => spec.kind === 'call');

describe.each(await subjectsUnderTest('call'))('$spec.name', ({ path, spec }) => {
  test('replies at once or through the event loop, not both', () => {
    expect([spec.callNested, spec.request].filter((way) => way !== undefined)).toHaveLength(1);
    expect(spec.settled === undefined).toBe(spec.request === undefined);
    expect(scenarios.filter((scenario) => scenario.spec.refuses(spec, {}) === null)).toHaveLength(1);
  });

  test('adds 1 for each call, wraps at 2³¹, and leaves the words alone', async () => {
    for (const nested of spec.callNested ? [0, 1, 16] : [1]) {
      const data: Asked = { path, values: VALUES, nested };
      const [replies] = await runTogether<number[]>(ROLES, 'askInTurn', [data]);
      expect(replies).toEqual(VALUES.map((value) => (value + nested) | 0));
    }
  });

  test(`runs in a cell, and leaves no thread behind${hasThreadList ? '' : ' (not checked: no /proc/self/task)'}`, async () => {
    const scenario = scenarios.find((one) => one.spec.refuses(spec, {}) === null);
    if (!scenario) throw new Error('no scenario fits');
    const setup = { subject: { path, spec }, scenario, params: {}, cpus: [null], kernel: null };
    await new OpenCell(setup).close(); // what the process starts once runs from here on
    const before = threads();
    const open = new OpenCell(setup);
    const violations: string[] = [];
    const called = async (): Promise<boolean> => {
      const outcome = await open.trial(TRIAL_MS);
      violations.push(...scenario.spec.violations(outcome, {}, spec));
      return outcome[0].ops > 0 && outcome[0].samples.length > 0;
    };
    // A busy machine may give the caller no time in some trials.
    for (let trial = 0; trial < 3; trial++) await expect.poll(called, { timeout: TIMEOUT_MS }).toBe(true);
    expect(violations).toEqual([]);
    await open.close();
    await expect.poll(threads, { timeout: TIMEOUT_MS }).toBeLessThanOrEqual(before);
  });
});
