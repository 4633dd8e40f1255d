/** A release's labs that import only src/lab.ts stand for those that its users have written, as CONTRIBUTING.md describes. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { withSlashes } from '../on-this-system.ts';
import { readRecorded } from './releases.ts';

export function labsPath(release: string): string {
  return join(import.meta.dirname, 'labs', `${release}.json.gz`);
}

export function recordLabs(checkout: string, release: string): void {
  const paths = globSync('labs/*/*.{ts,mjs}', { cwd: checkout }).sort();
  const files = paths.map((path) => [withSlashes(path), readFileSync(join(checkout, path), 'utf8')]);
  const labs = [...Map.groupBy(files, ([path]) => dirname(path)).values()];
  const usersLabs = labs.filter((lab) => lab.every(([, text]) => importsOnlyStableNames(text)));
  if (usersLabs.length === 0) return;
  writeFileSync(labsPath(release), gzipSync(JSON.stringify(Object.fromEntries(usersLabs.flat()), null, 1)));
}

/** Imports of types do not count, because Node.js removes them. */
function importsOnlyStableNames(source: string): boolean {
  const outsideTheLab = source.replaceAll(/^import type [^;]*;/gm, '').match(/(?<=from ')\.\.\/[^']+/g) ?? [];
  return outsideTheLab.every((specifier) => specifier === '../../src/lab.ts');
}

/** Writes each lab to `labs/my-<name>`, and returns the names. */
export function restoreLabs(checkout: string, release: string): string[] {
  const files = Object.entries<string>(JSON.parse(readRecorded(labsPath(release))));
  for (const [path, text] of files) {
    const [, lab, name] = path.split('/');
    const target = join(checkout, 'labs', `my-${lab}`, name);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, name === 'lab.ts' ? text.replace(`name: '${lab}'`, `name: 'my-${lab}'`) : text);
  }
  return files.filter(([path]) => path.endsWith('/lab.ts')).map(([path]) => path.split('/')[1]);
}
