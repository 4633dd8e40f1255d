/** Result files that are cut off, forged, of the wrong kind, or no files. (Versions, ids and sections: test/results/format/schema.test.ts.) */

import { execFileSync, spawnSync } from 'node:child_process';
import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { writeIndex } from '../../src/compare/index-page/write-index.ts';
import { updateFile } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { writeReport } from '../../src/report/page/write-report.ts';
import { InvalidResult } from '../../src/results/format/result-file.ts';
import type { AnyRun } from '../../src/results/format/schema.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { callAll } from '../cli/calls.ts';
import { storedRun } from '../results/stored.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { smallRecord } from './fixtures/small-record.ts';

const record = smallRecord();
const text = JSON.stringify(record);
const bytes = Buffer.from(text);
/** Reading a file of an earlier format gives each failed case a reason that may be shared. */
const upgraded = {
  ...record,
  cells: record.cells.map((cell) => (cell.error ? { ...cell, publicError: expect.any(String) } : cell)),
};
/** `report` prints why a case of such a file failed, so its other messages are tested without that case. */
const textWithoutFailure = JSON.stringify({
  ...record,
  cells: record.cells.slice(0, 1),
  sections: [{ ...record.sections[0], cells: [record.cells[0].id] }],
});

/** One sentence, on one line. */
const SENTENCE = /^Expected [^\n]*[.;:!?][^\n]*\.$/;

/** `null`: the text is accepted. */
function refusal(content: string): string | null {
  try {
    storedRun(content);
    return null;
  } catch (error) {
    expect(error).toBeInstanceOf(InvalidResult);
    return (error as Error).message;
  }
}

describe('a text', () => {
  test('that ends early, at any byte, is refused in one sentence', () => {
    for (let length = 0; length < bytes.length; length++)
      expect(refusal(bytes.subarray(0, length).toString('utf8')), `${length} bytes`).toMatch(SENTENCE);
  });

  test.for<[what: string, content: string]>([
    ['nothing', ''],
    ['only spaces', ' \n\t '],
    ['a byte order mark before the record', `\ufeff${text}`],
    ['the record in UTF-16', Buffer.from(text, 'utf16le').toString('utf8')],
    ['something behind the record', `${text}x`],
    ['two records', `${text}\n${text}`],
    ['a number', '1e999'],
    ['a comment', `// ${text}`],
    ['arrays in arrays, a million deep', '['.repeat(1e6) + ']'.repeat(1e6)],
    ['a duration beyond all numbers', text.replace('"durationMs":81234', '"durationMs":1e999')],
    ['a negative duration', text.replace('"durationMs":81234', '"durationMs":-1')],
    ['NaN', text.replace('"durationMs":81234', '"durationMs":NaN')],
    ['schemaVersion as a number', text.replace('"schemaVersion":"1.0"', '"schemaVersion":1.5')],
    ['schemaVersion in short', text.replace('"schemaVersion":"1.0"', '"schemaVersion":"1"')],
    ['schemaVersion with a line behind it', text.replace('"schemaVersion":"1.0"', '"schemaVersion":"1.0\\n"')],
  ])('of %s is refused in one sentence', ([, content]) => {
    expect(content).not.toBe(text);
    expect(refusal(content)).toMatch(SENTENCE);
  });

  test('that names a key twice has the last of the two, as all JSON in JavaScript', () => {
    const twice = text.replace('"complete":true', '"complete":false,"complete":true');
    expect(storedRun(twice)).toEqual(upgraded);
  });

  test('with __proto__ among its keys changes no object but its own, and that one loses the key', () => {
    const forged = text
      .replace('"complete":true', '"complete":true,"__proto__":{"headline":"forged","forged":true}')
      .replace('"hypervisor":"kvm"', '"hypervisor":"kvm","__proto__":{"forged":true}');
    const read = storedRun(forged) as AnyRun & { forged?: unknown };
    expect(read).toEqual(upgraded);
    expect([read.forged, read.warnings[0].evidence.forged, ({} as { forged?: unknown }).forged]).toEqual(
      Array(3).fill(undefined),
    );
  });
});

test('a result is read as editors and shells save it', () => {
  for (const content of [Buffer.from(`\ufeff${text}`), Buffer.from(`\ufeff${text}`, 'utf16le'), gzipSync(text)])
    expect(storedRun(content)).toEqual(upgraded);
});

test('only a text that ends early is called cut off', () => {
  expect(refusal(text.slice(0, 500))).toContain('cut off');
  expect(refusal(`// ${text}`)).not.toContain('cut off');
});

describe('a record', () => {
  /** Every place below, as the keys that lead to it. */
  function* places(value: unknown, path: readonly (string | number)[] = []): Generator<(string | number)[]> {
    if (path.length > 0) yield [...path];
    if (typeof value !== 'object' || value === null) return;
    for (const [key, inner] of Object.entries(value))
      yield* places(inner, [...path, Array.isArray(value) ? Number(key) : key]);
  }

  /** The record with something else at one place; `undefined`: nothing. */
  function changed(path: readonly (string | number)[], to: unknown): AnyRun {
    const copy = JSON.parse(text);
    const owner = path.slice(0, -1).reduce((object, key) => object[key], copy);
    owner[path.at(-1)!] = to;
    return JSON.parse(JSON.stringify(copy)); // an item that is gone becomes null, a key disappears
  }

  const STRANGE: readonly unknown[] = [
    undefined,
    null,
    'x',
    -1,
    2 ** 60,
    [{}],
    true,
    '',
    0,
    0.5,
    [],
    {},
    [[]],
    { constructor: 1 },
  ];

  test('with something else at any one place is refused with that place, or its page can be written', {
    timeout: 300_000,
  }, async () => {
    const counts = { refused: 0, shown: 0 };
    for (const path of places(record)) {
      for (const strange of STRANGE) {
        const value = changed(path, strange);
        const message = refusal(JSON.stringify(value));
        const where = `${path.join('.')} = ${JSON.stringify(strange)}`;
        if (message === null) {
          counts.shown++;
          await expect(
            renderPage(atOneDistance(storedRun(JSON.stringify(value))), { fileName: 'x', sha256: 'y' }),
            where,
          ).resolves.toContain('</html>');
        } else {
          counts.refused++;
          expect(message, where).toMatch(SENTENCE);
        }
      }
    }
    expect(counts.refused).toBeGreaterThan(counts.shown);
    expect(counts.shown).toBeGreaterThan(200);
  });

  test('whose rates are beyond all numbers, or that asks for a view that does not exist, cannot be shown: a sentence', async () => {
    const [section] = record.sections;
    const [first, second] = record.cells;
    const tiny = first.trials.map((trial) => ({ ...trial, durationNs: Number.MIN_VALUE }));
    for (const broken of [
      { ...record, cells: [{ ...first, trials: tiny }, second] },
      { ...record, sections: [{ ...section, views: ['../../etc/passwd'] }] },
      { ...record, sections: [{ ...section, views: ['__proto__'] }] },
    ]) {
      const folder = temporaryFolder({ 'run.json': JSON.stringify(broken) });
      const failure = await writeReport(join(folder, 'run.json')).catch((error: Error) => error);
      expect(failure).toBeInstanceOf(InvalidResult);
      expect((failure as Error).message).toMatch(SENTENCE);
      expect(readdirSync(folder)).toEqual(['run.json']);
    }
  });

  test('with more trials in a cell than the statistics can take is refused with the limit and the number', () => {
    const [first, second] = record.cells;
    const crowded = { ...second, trials: Array(1001).fill(second.trials[0]) };
    expect(refusal(JSON.stringify({ ...record, cells: [first, crowded] }))).toMatch(/1000.*1001.*cells\[1\]/);
  });

  test('with names that every object has is shown like any other', async () => {
    const names = ['constructor', 'toString', 'hasOwnProperty', '__proto__'];
    const forged = {
      ...record,
      subjects: [
        { ...record.subjects[0], facts: Object.fromEntries(names.map((name) => [name, name])) },
        { ...record.subjects[0], name: 'other', facts: {} },
      ],
      cells: record.cells.map((cell) => ({
        ...cell,
        trials: cell.trials.map((trial) => ({ ...trial, warnings: names })),
      })),
      sections: record.sections.map((section) => ({ ...section, x: 'constructor' })),
    };
    const page = await renderPage(atOneDistance(storedRun(JSON.stringify(forged))), { fileName: 'x', sha256: 'y' });
    expect(page).toContain('constructor');
    expect(page).not.toContain('native code');
  });
});

const isPosix = process.platform !== 'win32';
if (!isPosix) console.log('skipped: pipes, devices and links are tried on POSIX systems only');

describe.skipIf(!isPosix)('a path', () => {
  /** In a process of its own, which a pipe or an endless file would hold up. */
  function readAll(...paths: string[]): string[] {
    const file = join(import.meta.dirname, 'fixtures/read-all.ts');
    const { stdout, stderr, error } = spawnSync(process.execPath, ['--no-warnings', file, ...paths], {
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
    });
    expect(error, stderr).toBe(undefined);
    return JSON.parse(stdout) as string[];
  }

  test('to what is no result file is refused at once, with what is there; no page is written', () => {
    const folder = temporaryFolder({ file: '', 'long.json': '', 'empty.json': '' });
    const at = (name: string) => join(folder, name);
    mkdirSync(at('folder.json'));
    execFileSync('mkfifo', [at('pipe.json')]);
    symlinkSync('loop.json', at('loop.json'));
    symlinkSync('nowhere.json', at('dangling.json'));
    truncateSync(at('long.json'), 300 * 2 ** 20);
    const before = readdirSync(folder);
    const found: Readonly<Record<string, RegExp>> = {
      [at('missing.json')]: /found none:/,
      [at('dangling.json')]: /found none:/,
      [at('file/run.json')]: /found none, as a part of the path is a file:/,
      [at('loop.json')]: /found a link that leads back to itself:/,
      [`/${'x'.repeat(4097)}`]: /found a path that is too long:/,
      [at('folder.json')]: /found a folder:/,
      [at('pipe.json')]: /found a pipe or a device:/,
      '/dev/zero': /found a pipe or a device:/,
      '/dev/null': /found a pipe or a device:/,
      [at('long.json')]: /found 300 MiB where the limit is 256 MiB:/,
      [at('empty.json')]: /found an empty file/,
      '': /found none:/,
    };
    const outcomes = readAll(...Object.keys(found));
    for (const [i, [path, pattern]] of Object.entries(found).entries()) {
      expect(outcomes[i], path).toMatch(/^InvalidResult: Expected [^\n]*\.$/);
      expect(outcomes[i], path).toMatch(pattern);
    }
    expect(readdirSync(folder)).toEqual(before);
  });

  test('to a result, with spaces, a newline, `..`, a link or a leading dash in it, is read', () => {
    const folder = temporaryFolder({ '-a b\nc.json': text });
    symlinkSync('-a b\nc.json', join(folder, 'link.json'));
    mkdirSync(join(folder, 'below'));
    const paths = ['-a b\nc.json', 'link.json', 'below/../link.json'].map((name) => `${folder}/${name}`);
    expect(readAll(...paths)).toEqual(paths.map((path) => `written ${path.replace('.json', '.html')}`));
  });

  test('to an index that finds a pipe, a link to nowhere or a folder among the results lists them as files that cannot be read', () => {
    const folder = temporaryFolder();
    const runs = join(folder, 'ringbuf');
    mkdirSync(runs);
    writeFileSync(join(runs, 'run.json'), text);
    execFileSync('mkfifo', [join(runs, 'pipe.json')]);
    symlinkSync('nowhere.json', join(runs, 'dangling.json'));
    const index = readFileSync(writeIndex(folder), 'utf8');
    expect(index).toContain('run.json');
    expect(index.match(/<li><code>[\w./]+<\/code>: Expected/g)).toHaveLength(2);
  });

  test('that is written is replaced, not written through: links elsewhere and old readers keep what they had', () => {
    const folder = temporaryFolder({ elsewhere: 'mine' });
    symlinkSync('elsewhere', join(folder, 'page.html'));
    updateFile(join(folder, 'page.html'), 'new');
    expect(readFileSync(join(folder, 'elsewhere'), 'utf8')).toBe('mine');
    expect(lstatSync(join(folder, 'page.html')).isSymbolicLink()).toBe(false);
    expect(readdirSync(folder).sort()).toEqual(['elsewhere', 'page.html']);
  });
});

describe.skipIf(!isPosix)('npm run report', () => {
  const REPORT = `'${process.execPath}' src/cli/crosscore.mjs report`;
  const run = (command: string, env: Record<string, string> = {}) =>
    spawnSync('sh', ['-c', command], {
      cwd: PROJECT,
      encoding: 'utf8',
      timeout: TIMEOUT_MS,
      env: { ...process.env, ...env },
    });

  test('quotes what is wrong in a file without letting it steer the terminal', () => {
    const FILE = join(temporaryFolder({ 'run.json': '\u001b]0;title\u0007\u001b[2J\u009b31m{}' }), 'run.json');
    const { status, stdout, stderr } = run(`${REPORT} "$FILE"`, { FILE });
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^.*run\.json: Expected JSON, .*\n$/);
    expect(stderr.slice(0, -1)).not.toMatch(/\p{Cc}/u);
  });

  test('renders every file that it can, and names each of the others with its reason', () => {
    const folder = temporaryFolder({ 'bad.json': '{', 'good.json': textWithoutFailure, 'label.json': '' });
    writeFileSync(join(folder, 'packed.json.gz'), gzipSync(textWithoutFailure));
    writeFileSync(join(folder, 'label.json'), text.replace('"complete"', '"\xfc":0,"complete"'), 'latin1');
    const paths = ['bad.json', 'good.json', 'none.json', 'label.json', 'packed.json.gz'].map((name) =>
      join(folder, name),
    );
    const [{ code, stdout, stderr }] = callAll([['report', ...paths]]);
    expect(stdout).toBe(`${join(folder, 'good.html')}\n${join(folder, 'packed.html')}\n`);
    const [bad, none, label, ...rest] = stderr.split('\n');
    expect(bad).toMatch(`${paths[0]}: Expected JSON, `);
    expect(none).toMatch(`${paths[2]}: Expected a result file, found none: `);
    expect(label).toMatch(
      `${paths[3]}: Expected a result file, found bytes that are not valid UTF-8: save it as UTF-8.`,
    );
    expect(rest).toEqual(['']);
    expect(code).toBe(2);
  });

  test('advises no flag that it refuses', () => {
    const folder = temporaryFolder({ 'run.json': text });
    mkdirSync(join(folder, 'run.html'));
    const [{ code, stderr }] = callAll([['report', join(folder, 'run.json')]]);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(/: Cannot write .*\.\n$/) });
    expect(stderr).not.toContain('--');
  });

  test.skipIf(process.platform !== 'linux')(
    `with an output that is full says so in a sentence and exits with 2; the page is whole${process.platform === 'linux' ? '' : ' (skipped: there is no /dev/full here)'}`,
    () => {
      const FILE = join(temporaryFolder({ 'run.json': textWithoutFailure }), 'run.json');
      const { status, stderr } = run(`${REPORT} "$FILE" > /dev/full`, { FILE });
      expect(stderr).toMatch(/^.*standard output.*ENOSPC.*\n$/);
      expect(status).toBe(2);
      expect(readFileSync(FILE.replace('.json', '.html'), 'utf8')).toMatch(
        /<\/html>\n<!-- crosscore sha256:\w+ -->\n$/,
      );
    },
  );

  test('whose reader goes away writes the page and no complaint', () => {
    const folder = temporaryFolder({ 'run.json': textWithoutFailure });
    const { stderr } = run(`${REPORT} "$FILE" | true`, { FILE: join(folder, 'run.json') });
    expect(stderr).toBe('');
    expect(readFileSync(join(folder, 'run.html'), 'utf8')).toMatch(/<\/html>\n<!-- crosscore sha256:\w+ -->\n$/);
  });
});
