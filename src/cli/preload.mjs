/** Runs before every command and maintainer's tool. Plain JavaScript, because an old Node.js can load nothing else here. */
import { accessSync, constants, existsSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';

/** The package has no tsconfig.json. */
export const IS_CHECKOUT = existsSync(new URL('../../tsconfig.json', import.meta.url));

// The package `node` downloads Node.js in its install script, which npm may have been told to skip.
// With NODE_ENV=production, npm omits that package.
const install = existsSync(new URL('../../node_modules/node', import.meta.url))
  ? 'npm rebuild node --ignore-scripts=false'
  : 'npm ci --include=dev';
/**
 * The oldest usable release of each major version. Before it, module hooks give CommonJS packages an incomplete `require`.
 * Version 23 never got the fix, and a checkout needs at least 24.
 */
const OLDEST = IS_CHECKOUT ? ['24.11.1', '25.1.0'] : ['22.22.3', '24.11.1', '25.1.0'];
const { node } = process.versions;
const major = Number.parseInt(node, 10);
const oldest = OLDEST.find((version) => Number.parseInt(version, 10) >= major);
if (oldest !== undefined && node.localeCompare(oldest, 'en', { numeric: true }) < 0) {
  const cure = IS_CHECKOUT
    ? `run ${install} to install it in this folder`
    : 'install a newer one for the commands (the library runs on this one)';
  process.stderr.write(`Expected Node.js ${oldest} or newer, found ${node}: ${cure}.\n`);
  process.exit(2);
}

// Like --disable-warning=ExperimentalWarning: users can do nothing about our use of `stripTypeScriptTypes`.
for (const print of process.listeners('warning')) {
  process.off('warning', print);
  process.on('warning', (warning) => warning.name === 'ExperimentalWarning' || print(warning));
}

try {
  accessSync(tmpdir(), constants.W_OK);
} catch {
  process.env.TSX_DISABLE_CACHE = '1'; // tsx, which runs the maintainers' tools, would fail
}

try {
  homedir(); // throws for a uid without a passwd entry if HOME is not set
} catch {
  process.env.DISABLE_SYSTEM_FONTS_LOAD = '1'; // @napi-rs/canvas would fail to load; the charts' fonts are bundled
}
