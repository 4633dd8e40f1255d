/**
 * Makes crosscore and its tests take this Linux machine for a Mac with 4 performance and 4 efficiency cores:
 * NODE_OPTIONS="--require $PWD/test/machine/as-mac.cjs" npm test
 */
const childProcess = require('node:child_process');
const { syncBuiltinESMExports } = require('node:module');
const { getCallSites } = require('node:util');

const level = (at) =>
  ['physicalcpu: 4', 'logicalcpu: 4', 'cpusperl2: 4', 'l2cachesize: 4194304'].map((line) => `perflevel${at}.${line}`);
const SYSCTL = ['physicalcpu: 8', 'logicalcpu: 8', 'packages: 1', 'cachelinesize: 128', ...level(0), ...level(1)];

const { spawnSync } = childProcess;
childProcess.spawnSync = (program, ...rest) =>
  program === '/usr/sbin/sysctl'
    ? { stdout: SYSCTL.map((line) => `hw.${line}\n`).join('') }
    : spawnSync(program, ...rest);
syncBuiltinESMExports();

// Node.js and the dependencies must still find their native code. npm may run on a Node.js without getCallSites.
const { platform } = process;
if (getCallSites)
  Object.defineProperty(process, 'platform', {
    get: () => (/^(?!.*node_modules).*\.(?:ts|mjs)\b/.test(getCallSites(2)[1]?.scriptName) ? 'darwin' : platform),
  });
