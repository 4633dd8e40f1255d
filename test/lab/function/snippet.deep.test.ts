/** The code that the lab prints runs as it stands, and returns what a loop does. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { snippetOf } from '../../../src/lab/function/snippet.ts';
import { ITEMS, probed } from './modules.ts';
import { installPackages } from './packages.ts';

const MODULES = [
  ["it's #1 100%.mjs", `export default (x, index) => x + index; ${ITEMS}`, '[1, 2, 3, 4]'],
  ['work.ts', `export async function add(x: number, index: number) { return x + index; } ${ITEMS}`, '[1, 2, 3, 4]'],
  ['work.cjs', 'module.exports = { items: [1], add: (x, index) => x + index };', '[1, 2, 3, 4]'],
  [
    'work.mjs',
    'export default (x, index) => x + index; export const items = Buffer.of(1);',
    'Buffer.from([1, 2, 3, 4])',
  ],
];

const ALL = [
  ['pool', 0],
  ['pool', 3],
  ['piscina', 3],
  ['promise-all', 0],
] as const;

/** What the pasted code of each variant prints. The first of the files is the module. */
async function pasted(files: Record<string, string>, items: string, variants: readonly (typeof ALL)[number][] = ALL) {
  const { child, probe, folder } = await probed(files);
  installPackages(folder);
  return variants.map(([method, chunk]) => {
    const source = { probe, specifier: `./${Object.keys(files)[0]}`, tsx: child.tsx };
    const code = snippetOf({ method, threads: 2, chunk }, source) ?? '';
    const [program, worker = ''] = code.split('// your program').reverse();
    writeFileSync(join(folder, 'chunk.mjs'), worker);
    writeFileSync(join(folder, 'main.mjs'), `const items = ${items};\n${program}\nconsole.log(results.join());`);
    return execFileSync(process.execPath, ['main.mjs'], { cwd: folder, encoding: 'utf8' }).trim();
  });
}

test.each(MODULES)('the code for %s', async (name, text, items) => {
  expect(await pasted({ [name]: text }, items)).toEqual(ALL.map(() => '1,3,5,7'));
});

test.each([
  ['.', 'module'],
  ['app', 'commonjs'],
])('the code for TypeScript with an enum and paths in %s, a %s package', async (folder, type) => {
  const files = {
    [join(folder, 'work.ts')]: `import { Step } from '@lib/step'; ${ITEMS}
      export default (x: number, index: number) => x + index * Step.One;`,
    [join(folder, 'lib/step.ts')]: 'export enum Step { One = 1 }',
    [join(folder, 'tsconfig.json')]: '{ "compilerOptions": { "paths": { "@lib/*": ["./lib/*"] } } }',
    [join(folder, 'package.json')]: JSON.stringify({ type }),
  };
  expect(await pasted(files, '[1, 2, 3, 4]')).toEqual(ALL.map(() => '1,3,5,7'));
});

test('the code of pool() keeps Buffers', async () => {
  const files = { 'work.mjs': "export default (bytes) => bytes.toString('hex'); export const items = [Buffer.of(1)];" };
  expect(await pasted(files, '[Buffer.of(255), Buffer.of(16)]', [ALL[0]])).toEqual(['ff,10']);
});
