/** The command below each table of the gallery plans that table's cases again, and so does its title. */
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readGallery, readSimulated } from '../../src/cli/lab/gallery.ts';
import { sectionList } from '../../src/cli/lab/section-names.ts';
import { findLab } from '../../src/lab/find.ts';
import { planAgain } from '../../src/lab/plan/stored-request.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { repeatCommand } from '../../src/report/page/sources.ts';
import type { TableRow } from '../../src/results/format/schema.ts';
import { registry } from './invented-runs.ts';

const gallery = [...(await readGallery()), ...(await readSimulated())];

/** A table of chosen algorithms adds a faster one from any section, which its title cannot know before the run. */
function withoutAddedWinners(lab: LabSpec, title: string, rows: readonly TableRow[]): readonly TableRow[] {
  const declared = lab.overview?.tables.find(({ name }) => name === title)?.rows;
  if (!Array.isArray(declared) || declared.some(({ subject }) => subject === undefined)) return rows;
  const subjects = declared.flatMap(({ subject }) => subject);
  return rows.filter(({ cells }) => cells.some((id) => subjects.includes(id?.split('/')[2])));
}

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
      const shown = text === title ? withoutAddedWinners(lab, title, rows) : rows;
      const missing = shown.flatMap((row) => row.cells).filter((id) => id && !cells.some((cell) => cell.id === id));
      expect(missing, text).toEqual([]);
    }
  }
});
