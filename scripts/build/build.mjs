/** `npm run build`: writes tsc's output to dist/, with the files that its modules read beside them. */
import { execSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';

for (const folder of ['src', 'labs', 'bench']) rmSync(`dist/${folder}`, { recursive: true, force: true });
execSync('tsc -p tsconfig.build.json', { stdio: 'inherit' });
cpSync('src', 'dist/src', { recursive: true, filter: (path) => !/\.(?:ts|mjs)$/.test(path) });
await import('./document-types.mjs');
