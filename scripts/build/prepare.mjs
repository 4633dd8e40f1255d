/**
 * Builds the package. npm runs this after an install in the checkout, and before it packs one, also for an install from a
 * git URL: only then it needs the laboratory. An install without development dependencies has no compiler.
 */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const isPacking = process.env.npm_package_resolved !== undefined;
const run = (command) => execSync(command, { stdio: 'inherit' });

if (existsSync('node_modules/typescript')) {
  run('npm run build');
  if (isPacking) run('node --disable-warning=ExperimentalWarning scripts/build/package-lab.ts');
}
