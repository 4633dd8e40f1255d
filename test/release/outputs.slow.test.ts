/** What users' scripts read from a command: its exit code, its output and its files. */
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ProgramProfile } from '../../src/profile/profile.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { npmRun, PROJECT } from './checkout.ts';
import { type Fields, jsonFields, outputOf } from './outputs.ts';
import { PROFILED_PROGRAMS, profileJson } from './profiles.ts';
import { DOCUMENTED, filesOf, pathOf, readRecorded, readTable } from './releases.ts';

test.each(readTable<Fields>(DOCUMENTED, 'outputs.json'))('%s keeps its files and fields', (command, fields) => {
  const now = outputOf(PROJECT, command);
  for (const [name, before] of Object.entries(fields)) {
    expect(now[name], name).toBeDefined();
    // Scripts also find CSV columns by their position.
    if (name.endsWith('.csv')) expect(now[name].slice(0, before.length), name).toEqual(before);
    else expect([...new Set(before).difference(new Set(now[name]))], name).toEqual([]);
  }
});

describe.skipIf(process.platform !== 'linux')('profile --json (needs Linux, for signals and counters)', () => {
  /** These depend on where the samples fall, and on the load of the machine. */
  const OF_SAMPLES = /^\.use\.(?:verdict\.(?:cause|speedup|together)|rows\[\]\.site\.column)$/;
  const causesOf = ({ use }: ProgramProfile) => use?.rows.map(({ cause }) => cause);

  test.each(Object.keys(PROFILED_PROGRAMS))('keeps its fields and the names of its causes: %s', (name) => {
    const json = profileJson(PROJECT, name);
    const now = JSON.parse(json);
    const recordedJson = readRecorded(pathOf(DOCUMENTED, `profiles/${name}.json`));
    const before = JSON.parse(recordedJson);
    const lost = new Set(jsonFields(recordedJson)).difference(new Set(jsonFields(json)));
    expect([...lost].filter((path) => !OF_SAMPLES.test(path))).toEqual([]);
    expect(causesOf(now)).toEqual(expect.arrayContaining(causesOf(before) ?? []));
    expect(now).toMatchObject({ schema: before.schema, exit: before.exit });
    expect(now.hang?.deadlocks.length).toBe(before.hang?.deadlocks.length);
    if (now.use.verdict.type === before.use.verdict.type)
      expect(Object.keys(now.use.verdict)).toEqual(expect.arrayContaining(Object.keys(before.use.verdict)));
  });
});

describe('a script that uses the results of 0.2.0', () => {
  const [baseline, candidate] = ['baseline', 'candidate'].map((side) => pathOf('0.2.0', `series/${side}`));
  const lastLine = (text: string) => text.trimEnd().split('\n').at(-1);

  /** A folder with changed copies of these result files. */
  function folderWith(paths: string[], change: (record: LabResult) => Partial<LabResult>): string {
    const folder = temporaryFolder();
    for (const [i, path] of paths.entries()) {
      const record = JSON.parse(readRecorded(path));
      writeFileSync(join(folder, `${i}.json`), JSON.stringify({ ...record, ...change(record) }));
    }
    return folder;
  }

  /** The changelog has an upgrade step for this: until 0.16.0, the gate passed without `--strict`. */
  function expectInconclusive(before: string, after: string, item: RegExp): void {
    const gate = ['compare', before, after, '--fail-on', 'regression', '--json', '--out', temporaryFolder()];
    const { findings } = JSON.parse(npmRun(PROJECT, gate, { exitCode: 5 })).gate;
    expect(findings[0].items).toContainEqual(expect.stringMatching(item));
  }

  test('learns from the gate that a candidate measured fewer algorithms', () => {
    const fewer = folderWith(filesOf('0.2.0', 'series/candidate'), ({ cells, sections }) => {
      const kept = cells.filter(({ subject }) => subject === 'fetch-add');
      const ids = kept.map(({ id }) => id);
      const narrowed = sections.map((one) => ({ ...one, cells: one.cells.filter((id) => ids.includes(id)) }));
      const conclusions = { answers: [], advice: [], claims: [], highlight: undefined };
      return { ...conclusions, cells: kept, sections: narrowed.map((one) => ({ ...one, baseline: ids[0] })) };
    });
    expectInconclusive(baseline, fewer, /per-thread/);
  });

  test('learns from the gate that the baseline has another lab too', () => {
    const machine = JSON.parse(readRecorded(filesOf('0.2.0', 'series/baseline')[0])).machine;
    const wider = folderWith([pathOf('0.2.0', 'results/locks.json.gz')], () => ({ machine }));
    cpSync(baseline, wider, { recursive: true });
    expectInconclusive(wider, candidate, /the whole lab locks/);
  });

  test('gets the tables of a folder whose labs have different labels', () => {
    const labs = ['locks', 'barriers'].map((lab) => pathOf('0.2.0', `results/${lab}.json.gz`));
    const labelled = folderWith(labs, ({ machine, lab }) => ({ machine: { ...machine, label: lab.name } }));
    const out = temporaryFolder();
    expect(lastLine(npmRun(PROJECT, ['compare', labelled, '--out', out]))).toMatch(/^Table: .*trials\.csv$/);
    expect(readdirSync(out)).toEqual(['cells.csv', 'trials.csv']);
  });

  test('finds the path of a lab’s report in the last line', () => {
    const lab = 'lab:counters --quick --subjects fetch-add --threads 1 --machine laptop'.split(' ');
    expect(lastLine(npmRun(PROJECT, [...lab, '--out', temporaryFolder()]))).toMatch(/^Report: .*\.html$/);
  });
});
