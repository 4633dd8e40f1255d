import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../src/io/paths.mjs';

const GUIDE = 'docs/guide/package.md';

/** The code of the package guide's js block whose first line is `// NAME`. */
export function manualExample(name: string): string {
  const guide = readFileSync(join(PROJECT, GUIDE), 'utf8');
  const block = [...guide.matchAll(/^```js\n([\s\S]*?)^```$/gm)].find(([, code]) => code.startsWith(`// ${name}\n`));
  if (!block)
    throw new Error(`Expected ${GUIDE} to have a js block that begins with "// ${name}", found none: add it.`);
  return block[1];
}
