/** Finds the module that the threads of a pool or a team run. */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { codedError } from '../../memory/errors.ts';

/** Throws if a bundler has left the file behind. */
export function entryPoint(name: 'pool/pool-worker' | 'team/team-worker'): URL {
  const url: string | undefined = import.meta.url; // undefined in a CommonJS bundle
  const file = url?.startsWith('file:') ? new URL(`../${name}${extname(new URL(url).pathname)}`, url) : undefined;
  if (!file || !existsSync(file))
    throw codedError(
      'ERR_CROSSCORE_THREAD_START_FAILED',
      "The threads start from a file of the package, which this bundle lacks. Mark 'crosscore' as external: --external:crosscore for esbuild, ssr.external for Vite, externals for webpack.",
    );
  // Threads inherit --input-type, with which Node.js rejects a file as entry point. Passing `execArgv` without it does
  // not help: Worker then rejects V8's options, such as --max-old-space-size.
  if (!/--input[-_]type/.test(`${process.execArgv} ${process.env.NODE_OPTIONS}`)) return file;
  return new URL(`data:text/javascript,${encodeURIComponent(`import ${JSON.stringify(file.href)};`)}`);
}
