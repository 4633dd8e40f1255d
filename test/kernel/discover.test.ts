import { realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ContractError, discover } from '../../src/kernel/registry.ts';
import { linkOrSkip } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { tinyRing } from '../tiny-ring.ts';

test('every subject and scenario of the project keeps the contract, sorted by kind and family', async () => {
  const { subjects, scenarios, ofKind } = await discover();
  expect(ofKind('ring').length).toBeGreaterThan(3);
  expect(ofKind('lock').every(({ spec }) => spec.kind === 'lock')).toBe(true);
  expect(scenarios.map(({ spec }) => `${spec.kind}/${spec.name}`)).toContain('ring/throughput');
  const families = subjects.map(({ spec }) => `${spec.kind}/${spec.peer ? 'peer' : ''}/${spec.family}`);
  const runs = families.filter((family, i) => family !== families[i - 1]);
  expect(new Set(runs).size, 'each family stands together').toBe(runs.length);
});

test('pieces, twins, tests and declarations in a folder are not subjects', async () => {
  const broken = 'export default 1;';
  const folder = temporaryFolder({
    'my-ring.ts': tinyRing(),
    '_piece.ts': broken,
    'my-ring.wasm.ts': broken,
    'my-ring.test.ts': broken,
    'my-ring.d.ts': broken,
    'notes.md': 'not code',
  });
  const project = await discover();
  const { subjects } = await discover([folder]);
  expect(subjects.length).toBe(project.subjects.length + 1);
  expect(subjects.find(({ spec }) => spec.name === 'my-ring')?.path).toBe(realpathSync(join(folder, 'my-ring.ts')));
});

test('a link to a subject, and a folder with such links, is the subject itself, however often it is named', async ({
  skip,
}) => {
  const [real, links] = [temporaryFolder({ 'my-ring.ts': tinyRing() }), temporaryFolder()];
  linkOrSkip(skip, join(real, 'my-ring.ts'), join(links, 'current.ts'));
  const { subjects } = await discover([join(links, 'current.ts'), links, real]);
  expect(subjects.filter(({ spec }) => spec.name === 'my-ring').map(({ path }) => path)).toEqual([
    realpathSync(join(real, 'my-ring.ts')),
  ]);
});

test('a path without subjects is refused', async () => {
  const folder = temporaryFolder({ 'notes.md': 'not code' });
  for (const path of [folder, join(folder, 'notes.md')])
    await expect(discover([path])).rejects.toThrow(
      `${path}: no algorithms in TypeScript files (.ts) were found. Name another path.`,
    );
});

test('a subject in another encoding is refused, not read with wrong letters', async () => {
  for (const encoding of ['latin1', 'utf16le'] as const) {
    const path = join(temporaryFolder(), 'my-ring.ts');
    writeFileSync(path, `\u00ff\u00fe${tinyRing()}`, encoding);
    await expect(discover([path])).rejects.toThrow(
      `${path}: expected UTF-8 text, found another encoding: save the file as UTF-8.`,
    );
  }
});

test('an unknown scenario is refused with the known ones', async () => {
  const registry = await discover();
  expect(() => registry.scenario('ring', 'troughput')).toThrow(/found 'troughput': use one of .*throughput/);
});

const ring = tinyRing();

/** Broken files, by what is wrong with them: name, text, and what the message must say. */
const BROKEN: readonly [what: string, file: string, text: string, message: RegExp][] = [
  ['has no default export', 'a.ts', 'export const x = 1;', /has no descriptor\. End/],
  ['has another name than its file', 'other.ts', ring, /expected name 'other' like the file, found 'my-ring': rename/],
  [
    'has an unknown kind',
    'my-ring.ts',
    edit("kind: 'ring'", "kind: 'rung'"),
    /expected kind ring \| .*'rung': correct/,
  ],
  ['has a title of 1', 'my-ring.ts', edit("title: 'A ring of my own'", 'title: 1'), /expected title .* found 1: add/],
  [
    'has sources of null',
    'my-ring.ts',
    edit(/sources: \[.*?\]/, 'sources: null'),
    /the descriptor has no source: cite/,
  ],
  [
    'has no list of restrictions',
    'my-ring.ts',
    edit(/restrictions: \[.*?\]/, "restrictions: ''"),
    /expected restrictions to be a list/,
  ],
  ['has a layout of null', 'my-ring.ts', edit(/layout: \{.*?\}/, 'layout: null'), /has no layout/],
  [
    'has a counter that is not in its layout',
    'my-ring.ts',
    edit("['HEAD', 'TAIL']", "['HED']"),
    /in layout, found 'HED': add/,
  ],
  [
    'has a field of an unknown value',
    'my-ring.ts',
    edit('producers: 1', 'producers: 2'),
    /producers to be 1 \| many, found 2: correct/,
  ],
  ['has no sizeWords', 'my-ring.ts', edit(/sizeWords: .*/, ''), /has no function sizeWords: add/],
  ['misses a function', 'my-ring.ts', edit('size, flush,', 'size,'), /has no function flush: add/],
  [
    'does not export a function',
    'my-ring.ts',
    edit('export function flush', 'function flush'),
    /expected flush to be exported .* export it/,
  ],
];

test.for(BROKEN)(
  'a file that %s is refused in one sentence with the file and what to do',
  async ([, file, text, message]) => {
    const folder = temporaryFolder({ [file]: text });
    const error = await discover([folder]).catch((error: Error) => error);
    expect(error).toBeInstanceOf(ContractError);
    const sentence = (error as Error).message;
    expect(sentence).toMatch(message);
    expect(sentence.startsWith(realpathSync(join(folder, file)))).toBe(true);
    expect(sentence).toMatch(/^[^\n]*\.$/);
  },
);

test('a name that a subject of the project has is refused with both files', async () => {
  const folder = temporaryFolder({ 'spsc-cached.ts': tinyRing({ name: 'spsc-cached' }) });
  await expect(discover([folder])).rejects.toThrow(
    /spsc-cached\.ts: the name 'spsc-cached' is already used in .*ringbuf[\\/]spsc-cached\.ts\. Rename one of them\.$/,
  );
});

test('a file that does not parse is refused with the file', async () => {
  const folder = temporaryFolder({ 'my-ring.ts': 'export default {' });
  const error = (await discover([folder]).catch((error: Error) => error)) as Error;
  expect(error).toBeInstanceOf(ContractError);
  expect(error.message).toMatch(/my-ring\.ts: cannot be loaded as a TypeScript module: .*\.$/);
});

test('a folder that does not exist is refused with its path', async () => {
  const missing = join(temporaryFolder(), 'missing');
  await expect(discover([missing])).rejects.toThrow(`${missing}: no such file or folder. Correct the path.`);
});

function edit(found: string | RegExp, replacement: string): string {
  const edited = ring.replace(found, replacement);
  if (edited === ring) throw new Error(`The tiny ring has no ${found}.`);
  return edited;
}
