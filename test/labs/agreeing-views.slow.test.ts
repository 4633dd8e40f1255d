/** The pages and slides of all published and recorded runs, and every lab on every invented machine. */
import { sep } from 'node:path';
import { describe, expect, test } from 'vitest';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { externalData, NEEDS_DATA } from '../external-data.ts';
import { hasOnlySuite } from '../gallery/suite-only.ts';
import { expectAgreement, expectPageAgreement } from './agreeing-views.ts';
import { MACHINES, randomRun } from './invented-screens.ts';
import { storedRuns } from './stored-runs.ts';

const SEED = Number(process.env.SEED ?? 1);
/** Their tables rest on counts or percentiles that invented runs lack. */
const COUNTING = ['litmus', 'tail'];
const builtIn = await findLabs();
const labs = [...builtIn.keys()].filter((name) => !COUNTING.includes(name));

describe.for(['reports/gallery', 'test/results/recorded', externalData('recorded')])('%s', (folder) => {
  // A lab from a user's file cannot be concluded again without that file.
  const runs = folder === null ? [] : storedRuns(folder).filter(([, { lab }]) => builtIn.has(lab.name));
  test('has runs', ({ skip }) => {
    skip(folder === null, NEEDS_DATA);
    expect(runs.length).toBeGreaterThan(0);
  });

  test.for(runs)('all views of %s agree', async ([name, run], { skip }) => {
    const record = await reconcluded(run);
    const isContributed = folder === 'reports/gallery' && hasOnlySuite(name.split(sep)[0]);
    skip(isContributed && record.hasStoredText === true, 'The lab has changed since this suite was contributed.');
    if (record.hasStoredText) return expect(record.overview.tables).toEqual([]);
    expectAgreement(record);
    await expectPageAgreement(record);
  });
});

describe.for(Object.entries(MACHINES))(`with the seed ${SEED}, on %s`, ([, machine]) => {
  test.for(labs)('all views of %s agree', (lab) => expectAgreement(randomRun(lab, machine, SEED)));
});
