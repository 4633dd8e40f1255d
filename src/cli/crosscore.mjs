#!/usr/bin/env node
/**
 * `npx crosscore COMMAND`: runs the commands of package.json from an installed package, in the caller's folder and on the
 * caller's Node.js. In plain JavaScript that old versions can load.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

/** The first with `registerHooks`. */
const OLDEST = [22, 15];

const PACKAGE = new URL('../../', import.meta.url);
/** The laboratory: a checkout itself, or what a package has unpacked. */
const LAB = existsSync(new URL('src/cli/lab/lab.ts', PACKAGE)) ? PACKAGE : new URL('dist/lab/', PACKAGE);
if (!existsSync(LAB)) unpack();

const { scripts, optionalDependencies } = JSON.parse(readFileSync(new URL('package.json', LAB), 'utf8'));

/** By name: a module and its first arguments. Only those whose module is in the package. */
const commands = new Map(
  Object.entries(scripts)
    .map(([name, script]) => [name, /^node .*?(src\/cli\/\S+\.ts) ?(.*)$/.exec(script)])
    .filter(([, call]) => call && existsSync(new URL(call[1], LAB)))
    .map(([name, [, file, first]]) => [name, [fileURLToPath(new URL(file, LAB)), ...first.split(' ').filter(Boolean)]]),
);

const [name, ...rest] = process.argv.slice(2);
if (name === undefined || name === '--help' || name === 'help') process.stdout.write(help());
else if (!commands.has(name)) fail(`Expected a command, found '${name}': see npx crosscore --help.`);
else if (isOlder(process.versions.node))
  fail(
    `Expected Node.js ${OLDEST.join('.')} or newer, found ${process.versions.node}: install a newer one for the commands (the library runs on this one).`,
  );
else if (Object.keys(optionalDependencies).every(isMissing))
  fail('Expected the packages that the commands need, found none: run npm install --include=optional.');
else run(commands.get(name), rest[0] === '--' ? rest.slice(1) : rest);

/** Under another name first: another process may be doing the same. */
function unpack() {
  const files = JSON.parse(gunzipSync(readFileSync(new URL('dist/lab.json.gz', PACKAGE))).toString());
  const folder = new URL(`dist/lab-${process.pid}/`, PACKAGE);
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(new URL('./', new URL(name, folder)), { recursive: true });
      writeFileSync(new URL(name, folder), text, 'latin1');
    }
    renameSync(folder, LAB);
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    if (existsSync(LAB)) return;
    fail(
      `Expected to write ${fileURLToPath(LAB)}, found ${error.code}: call npx crosscore once as the owner of that folder.`,
    );
    process.exit();
  }
}

function isOlder(version) {
  const [major, minor] = version.split('.').map(Number);
  return major < OLDEST[0] || (major === OLDEST[0] && minor < OLDEST[1]);
}

function isMissing(dependency) {
  return !createRequire(import.meta.url)
    .resolve.paths(dependency)
    .some((folder) => existsSync(`${folder}/${dependency}`));
}

/** What each command does, from the first sentence of its module. */
function help() {
  const lines = [...commands]
    .filter(([name]) => !name.includes(':'))
    .map(([name, [file]]) => {
      const [, does = ''] = /`npm run [^\n]*?`: (.*?)(?:\.\s|\.?$)/m.exec(readFileSync(file, 'utf8')) ?? [];
      return `  ${name.padEnd(10)} ${does}\n`;
    });
  return `npx crosscore COMMAND [flags], for example npx crosscore lab ringbuf --quick\n\n${lines.join('')}\nnpx crosscore COMMAND --help lists the flags.\n`;
}

function fail(sentence) {
  process.stderr.write(`${sentence}\n`);
  process.exitCode = 2;
}

/** Ctrl-C reaches the command by itself, and a supervisor's signal is passed on: the command decides when it ends. */
function run([file, ...first], args) {
  const preload = new URL('src/cli/installed.mjs', LAB).href;
  const options = [`--import=${preload}`, '--disable-warning=ExperimentalWarning'];
  const child = spawn(process.execPath, [...options, file, ...first, ...args], {
    stdio: 'inherit',
    // Only a command that `npm run` has started looks for flags that npm took.
    env: { ...process.env, INIT_CWD: process.cwd(), npm_lifecycle_event: undefined },
  });
  process.on('SIGINT', () => {});
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  child.on('exit', (code) => {
    process.exitCode = code ?? 1;
  });
}
