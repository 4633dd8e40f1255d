/** From a table on a page to its files and commands. */
import { describe, expect, test } from 'vitest';
import { commandText } from '../../../src/cli/lab/command-text.ts';
import { screenOf } from '../../../src/cli/lab/print.ts';
import { FLAGS } from '../../../src/cli/lab/request.ts';
import { sectionList } from '../../../src/cli/lab/section-names.ts';
import { readArguments } from '../../../src/cli/terminal/arguments.ts';
import { fromCaller } from '../../../src/cli/terminal/caller-folder.ts';
import { commandLine } from '../../../src/io/command-line.ts';
import { discover } from '../../../src/kernel/registry.ts';
import { reconcluded } from '../../../src/lab/conclude/reconclude.ts';
import { findLab } from '../../../src/lab/find.ts';
import { FirstMention } from '../../../src/report/page/first-mention.ts';
import { renderOverviewTable, tablePlaces } from '../../../src/report/page/overview.ts';
import { shareable } from '../../../src/report/page/shareable.ts';
import { copySteps, repeatCommand } from '../../../src/report/page/sources.ts';
import { readResults } from '../../../src/results/format/read-result.ts';
import { readResultFile } from '../../../src/results/format/result-file.ts';

const record = await reconcluded(readResults(readResultFile('test/release/0.12.0/results/locks.json.gz')).runs[0]);
const [table] = record.overview!.tables;
const request = record.request!;

test('a table keeps the labels of the screen, and names its files and its command', () => {
  const { text } = renderOverviewTable(record, 0, new FirstMention(record.subjects));
  for (const { name, detail = '' } of table.rows) {
    expect(text).toContain(`<b>${name}</b> <span>${detail}</span>`);
    expect(text).toContain(`<code>src/locks/${name}.ts</code>`);
  }
  expect(text).toContain('<code>bench/lock/contended.ts</code>');
  expect(text).toContain('--section contended</code>');
});

test('the headline’s table comes first', () => {
  expect(tablePlaces(record, null).opening).toEqual([record.overview!.findings[0].table, 0]);
});

test('a run whose only row has failed opens with no table', () => {
  const overview = { ...record.overview, tables: [], findings: [] };
  expect(tablePlaces({ ...record, overview }, null).opening).toEqual([]);
});

test.for([
  ['npm run lab:locks -- --quick --section a,b --also my.ts --seed 7', 'lab:locks', '--quick --also my.ts'],
  ["npx crosscore lab locks --machine 'node:2 core:4' --seed 7", 'lab:locks', "--machine 'node:2 core:4'"],
  ['npm run lab:locks "--" ./a.js --threads "1,2" --seed 7', 'lab:locks', './a.js --threads 1,2'],
  ['crosscore lab file.js --seed 7', 'lab', 'file.js'],
])('a table of %s is repeated with the same files and flags', ([command, script, kept]) => {
  expect(repeatCommand({ ...record, command }, ['crowded'])).toBe(commandLine(script, `${kept} --section crowded`));
});

test('a section with the user’s values is repeated under its declared id', () => {
  const workload = { sections: ['choosing'], values: { insideNs: [50] } };
  expect(repeatCommand({ ...record, request: { ...request, workload } }, ['choosing-custom'])).toMatch(/ choosing$/);
});

test('the copy is of the row that a finding is about, and never replaces a measured copy', () => {
  const [copy, , run] = copySteps(record, table, table.sections!);
  expect(copy).toBe('cp src/locks/ttas-backoff.ts my-ttas-backoff.ts');
  const flags =
    '--quick --budget 5 --section contended --backend wasm --also my-ttas-backoff.ts --subjects ttas-backoff,my-ttas-backoff';
  expect(run).toBe(commandLine('lab:locks', flags));

  const choice = { ...request.choice, mine: ['my-ttas-backoff'] };
  expect(copySteps({ ...record, request: { ...request, choice } }, table, table.sections!)[0]).toMatch(/-2\.ts$/);
});

describe('private paths', () => {
  test('the stored command has --also, without absolute paths', () => {
    const args = readArguments(['--also', `a.ts,${fromCaller('b.ts')},/home/ann/c.ts`], FLAGS);
    expect(commandText('lab:locks', FLAGS, args, 7)).toBe(commandLine('lab:locks', '--also a.ts,b.ts,./c.ts --seed 7'));
  });

  test.for(['/home/ann/my work/lock.js', 'C:\\Users\\Ann Lee\\lock.js', 'file:///home/ann/lock.js'])(
    'a page has only the last name of %s',
    (path) => {
      expect(shareable({ ...record, command: `npm run lab:locks -- '${path}'` }).command).toBe(
        'npm run lab:locks -- ./lock.js',
      );
    },
  );
});

describe('--section', () => {
  test.for([
    ['oversubscribed', ['crowded']],
    ['Contended, one thread per CPU,MAP', ['contended', 'map']],
    ['200 ns in the lock, 1 us outside, by threads', ['choosing', 'scaling']],
    ['handoff-latency, handover', ['handover']],
  ] as const)('takes %s', async ([text, ids]) => {
    expect(sectionList(await findLab('locks'), text)).toEqual(ids);
  });

  test('prints a table that no finding cites', async () => {
    const overview = { tables: record.overview.tables.slice(-1), findings: [], ranksByTime: true };
    const run = { ...record, overview, request: { ...request, workload: { sections: ['choosing'], values: {} } } };
    const { tables } = screenOf(await findLab('locks'), run, { verbose: false, registry: await discover() });
    expect(tables.at(-1)?.title).toBe(overview.tables[0].onScreen?.title);
  });

  test('suggests the nearest name', async () => {
    const lab = await findLab('locks');
    expect(() => sectionList(lab, 'map,crowdd')).toThrow("found 'crowdd': did you mean crowded?");
  });
});

test('a list of ids is not read as the title that it spells', async () => {
  const lab = await findLab('barriers');
  expect(sectionList(lab, 'long-phases,oversubscribed')).toEqual(['long-phases', 'oversubscribed']);
  expect(sectionList(lab, 'Long phases, oversubscribed')).toEqual(['long-phases-oversubscribed']);
});
