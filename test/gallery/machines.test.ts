/** Each machine of the gallery is fit to publish, and the commands find it. See "Contribute a run" in CONTRIBUTING.md. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { GALLERY } from '../../src/cli/lab/gallery.ts';
import { referenceNames } from '../../src/compare/shared/runs/reference-runs.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { callAll } from '../cli/calls.ts';
import { folderFaults } from './folder-faults.ts';

test.for(referenceNames())('%s has a finished suite that reveals nothing private', (name) => {
  const faults = folderFaults(join(PROJECT, GALLERY, name));
  expect(faults, faults.join('\n')).toEqual([]);
});

test('every result file is in the folder of a machine', () => {
  const loose = globSync('*.json{,.gz}', { cwd: join(PROJECT, GALLERY) });
  expect(loose, `Move the file to ${GALLERY}/NAME/suite.json.`).toEqual([]);
});

test('npm run machines lists each one, with its CPUs and whether it was measured', () => {
  const [{ stdout, stderr }] = callAll([['machines']]);
  expect(stderr).toBe('');
  for (const name of referenceNames()) expect(stdout).toContain(`\n  ${name} `);
  expect(stdout).toMatch(/zen5-kvm-2c +AMD EPYC family 26\b.*, 2\svirtual\sCPUs,\s+measured/);
  expect(stdout).toMatch(/xeon-4s\.simulated +Simulated four-socket Xeon, 192\sCPUs\n/);
});
