/** What scripts parse: the exit code of a command, the fields of its JSON, its files and their CSV columns. */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { npmRun } from './checkout.ts';
import { pathOf } from './releases.ts';

/** By `stdout` or the name of a file: the paths of its JSON fields, or its CSV columns. Empty for other text. */
export type Fields = Readonly<Record<string, readonly string[]>>;

/** What a result file says about the host. */
const OF_HOST = /\.record\.(?:machine|environment|warnings)\b./;

/**
 * @param command - one that has the same fields on every machine. OUT is an empty folder, and the other words in capitals are its inputs.
 * @throws if the command fails.
 */
export function outputOf(checkout: string, command: string): Fields {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    const paths: Record<string, string> = {
      BEFORE: pathOf('0.2.0', 'series/baseline'),
      AFTER: pathOf('0.2.0', 'series/candidate'),
      EPYC: pathOf('0.6.0', 'suite.json.gz'),
      XEON: pathOf('0.7.0', 'suite.json.gz'),
      SUBMISSION: join(folder, 'submission'),
      OUT: join(folder, 'out'),
    };
    for (const path of [paths.SUBMISSION, paths.OUT]) mkdirSync(path);
    copyFileSync(pathOf('0.2.0', 'learner/0.1-pass-it-on.ts.txt'), join(paths.SUBMISSION, '0.1-pass-it-on.ts'));
    const stdout = npmRun(
      checkout,
      command.split(' ').map((word) => paths[word] ?? word),
    );
    const files = readdirSync(paths.OUT).filter((name) => extname(name) !== '');
    return Object.fromEntries([
      ['stdout', /^[[{]/.test(stdout) ? jsonFields(stdout) : []],
      ...files.map((name) => [name, fileFields(join(paths.OUT, name))]),
    ]);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function fileFields(path: string): string[] {
  const text = readFileSync(path, 'utf8');
  if (path.endsWith('.csv')) return text.split('\n', 1)[0].split(',');
  return path.endsWith('.json') ? jsonFields(text) : [];
}

/** Of one document, or of events in NDJSON, whose paths begin with their type. */
export function jsonFields(text: string): string[] {
  const documents = text.split(/\n(?=\{)/).map((document) => JSON.parse(document));
  const paths = documents.flatMap((document) => pathsIn(document, document.type ?? ''));
  return [...new Set(paths)].filter((path) => !OF_HOST.test(path)).sort();
}

function pathsIn(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsIn(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, field]) => [`${path}.${key}`, ...pathsIn(field, `${path}.${key}`)]);
}
