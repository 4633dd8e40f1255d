/** `npm run pack:library`: writes a package with only the library, which has no dependencies. */
import { execFileSync, execSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { fromCaller, toCaller } from '../../src/cli/terminal/caller-folder.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT, UsageError } from '../../src/cli/terminal/failure.ts';
import { writableFolder } from '../../src/cli/terminal/writable-folder.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { bundleLibrary } from './bundle.mjs';
import { documentTypes } from './document-types.mjs';

type Exports = Readonly<Record<string, string | { readonly default: string }>>;

/** The subpaths that need other packages, and those of the course, which belong to the full package only. */
const TOOLS = /^\.\/(?:check|course|exercise|machine|net|replication)\b/;

await runTool('pack:library', 'write a package with only the library, which has no dependencies', {
  usage: '[flags]',
  flags: { out: { type: 'string', what: 'folder for the package file (default: the current one)' } },
  run,
});

async function run(args: Arguments): Promise<number> {
  if (args.words.length > 0) throw new UsageError(`This command takes only flags. Remove '${args.words[0]}'.`);
  const out = writableFolder(fromCaller(args.text('out') ?? '.'));
  const { name, version, license, type, engines, exports } = JSON.parse(
    readFileSync(join(PROJECT, 'package.json'), 'utf8'),
  );
  // The name stays, because programs import it. `private` keeps this subset from being published under that name.
  const manifest = {
    name,
    version,
    private: true,
    description: 'Rings, channels, locks and a thread pool on shared memory, for Node.js worker threads',
    license,
    type,
    engines,
    files: ['dist'],
    exports: Object.fromEntries(Object.entries(exports as Exports).filter(([path]) => !TOOLS.test(path))),
  };
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-library-'));
  try {
    compile(manifest.exports, folder);
    await bundleLibrary(join(folder, 'dist/src'));
    writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    copyFileSync(join(PROJECT, 'LICENSE'), join(folder, 'LICENSE'));
    // A cache of its own, as the home folder may be read-only.
    execSync('npm pack --silent --cache .npm', { cwd: folder });
    const path = join(out, `${name}-library-${version}.tgz`);
    copyFileSync(join(folder, `${name}-${version}.tgz`), path);
    process.stdout.write(`${toCaller(path)}\n`);
    return EXIT.done;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes the exported modules, and all that they import, to dist/ in `folder`. */
function compile(exports: Exports, folder: string): void {
  const include = Object.entries(exports).flatMap(([path, target]) => {
    if (typeof target === 'string') return [];
    const source = join(PROJECT, target.default.replace(/^\.\/dist\/(.*)\.js$/, '$1.ts'));
    // The main export takes its whole folder: no import reaches the file that a pool's threads run.
    return [path === '.' || path.endsWith('*') ? dirname(source) : source];
  });
  const compilerOptions = { outDir: 'dist', typeRoots: [join(PROJECT, 'node_modules/@types')] };
  const config = { extends: join(PROJECT, 'tsconfig.build.json'), compilerOptions, include };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  execFileSync(process.execPath, [join(PROJECT, 'node_modules/typescript/bin/tsc'), '-p', folder], {
    stdio: 'inherit',
  });
  documentTypes(join(folder, 'dist/src'));
}
