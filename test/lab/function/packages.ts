import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PROJECT } from '../../../src/io/paths.mjs';
import { linkFolder } from '../../on-this-system.ts';

/** Lets programs in the folder import `piscina`, `tsx`, and `crosscore` from the sources. */
export function installPackages(folder: string): void {
  const own = join(folder, 'node_modules/crosscore');
  mkdirSync(own, { recursive: true });
  writeFileSync(join(own, 'package.json'), '{ "type": "module", "exports": "./index.js" }');
  writeFileSync(join(own, 'index.js'), `export * from '${pathToFileURL(join(PROJECT, 'src/library/index.ts'))}';`);
  for (const name of ['piscina', 'tsx'])
    linkFolder(join(PROJECT, 'node_modules', name), join(folder, 'node_modules', name));
}
