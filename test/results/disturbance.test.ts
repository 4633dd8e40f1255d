import { expect, test } from 'vitest';
import { loadBetween } from '../../src/machine/environment/other-load.ts';
import { leadSentence } from '../../src/report/page/lead.ts';
import { disturbanceNotice } from '../../src/results/caveats/disturbance-notice.ts';
import { sampleRecord } from './sample.ts';

const sample = sampleRecord();
const withLoad = (otherLoadPct: number, stealPct = 0) => ({
  ...sample,
  environment: { ...sample.environment, otherLoadPct, after: { ...sample.environment.after, stealPct } },
});

test('our own CPU time is no load', () => {
  const at = (busy: number, total: number) => ({ busy, total, steal: 0 });
  expect(loadBetween(at(0, 0), at(10, 10), 5)).toBe(0.5);
  expect(loadBetween(at(0, 0), at(4, 10), 5)).toBe(0);
  expect(loadBetween(at(7, 7), at(7, 7), 0)).toBeNull();
});

test('load and steal time are shown beside the answer, which is provisional on a busy machine', () => {
  expect(disturbanceNotice(withLoad(3, 2))).toBeNull();
  expect(disturbanceNotice(withLoad(15))).toContain('15 %');
  expect(leadSentence(withLoad(15))).not.toContain('Provisional');
  expect(disturbanceNotice(withLoad(0, 30))).toMatch(/^The machine was busy: the hypervisor took 30 %/);
  expect(leadSentence(withLoad(90))).toMatch(/^Provisional: /);
});
