/** The command below each table of the gallery plans that table's cases again, and so does its title. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readGallery, readSimulated } from '../../src/cli/lab/gallery.ts';
import { sectionList } from '../../src/cli/lab/section-names.ts';
import { findLab } from '../../src/lab/find.ts';
import { planAgain } from '../../src/lab/plan/stored-request.ts';
import { repeatCommand } from '../../src/report/page/sources.ts';
import { registry } from './invented-runs.ts';

const gallery = [...(await readGallery()), ...(await readSimulated())];

test.for(gallery)('$path', async ({ record }) => {
  const lab = await findLab(record.lab.name);
  const retired = record.sections.flatMap(({ id, cells }) => (lab.retiredSections?.includes(id) ? cells : []));
  const cases = record.cells.filter(({ id }) => !retired.includes(id));
  const files = [...record.subjects.map(({ file }) => file), ...cases.map(({ scenarioFile }) => scenarioFile)];
  expect(files.filter((file) => !existsSync(file ?? ''))).toEqual([]);

  if (record.hasStoredText) return; // the lab no longer plans these tables
  for (const { title, sections = [], rows } of record.overview?.tables ?? []) {
    const [, printed] = /--section "?([\w,-]+)/.exec(repeatCommand(record, sections)!)!;
    for (const text of [printed, title]) {
      const workload = { sections: sectionList(lab, text), values: {} };
      const { cells } = planAgain(lab, registry, { ...record, request: { ...record.request!, workload } });
      const missing = rows.flatMap((row) => row.cells).filter((id) => id && !cells.some((cell) => cell.id === id));
      expect(missing, text).toEqual([]);
    }
  }
});
