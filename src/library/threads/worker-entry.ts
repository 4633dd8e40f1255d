/** Finds and starts the module that the threads of a pool or a team run. */
import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import { codedError } from '../memory/errors.ts';
import { withoutTeamPins } from './pinning.ts';

/** Where this module lies in a checkout and in the package. Beside a bundle, a file with a worker's name is not ours. */
const OWN_URL = /^file:.*\/library\/(?:threads|chunks)\/[^/]+$/;

/** @param embedded - the worker's code, for the case that a bundler has left its file behind. */
export function entryPoint(name: 'pool/pool-worker' | 'team/team-worker', embedded: string): URL {
  const url = import.meta.url; // undefined in a CommonJS bundle
  const file = OWN_URL.test(url) ? new URL(`../${name}${extname(new URL(url).pathname)}`, url) : undefined;
  if (!file || !existsSync(file)) {
    if (embedded !== '') return moduleUrl(embedded);
    throw codedError(
      'ERR_CROSSCORE_THREAD_START_FAILED',
      "This bundle was made from crosscore's sources, and lacks the code of its threads. Bundle the package that npm pack writes, or mark 'crosscore' as external.",
    );
  }
  // Threads inherit --input-type, with which Node.js rejects a file as entry point. Passing `execArgv` without it does
  // not help: Worker then rejects V8's options, such as --max-old-space-size.
  if (!/--input[-_]type/.test(`${process.execArgv} ${process.env.NODE_OPTIONS}`)) return file;
  return moduleUrl(`import ${JSON.stringify(file.href)};`);
}

/**
 * The thread gets the program's arguments from `process.argv[2]` on. Its `process.argv[1]` must differ from the program's,
 * because modules compare that with their own path to decide whether to run their main function.
 */
export function startWorker(entry: URL, { argv = process.argv.slice(2), ...options }: WorkerOptions): Worker {
  const script = entry.protocol === 'data:' ? ['crosscore'] : []; // Node.js inserts only the name of a file.
  return withoutTeamPins(() => new Worker(entry, { ...options, argv: [...script, ...argv] }));
}

function moduleUrl(code: string): URL {
  return new URL(`data:text/javascript,${encodeURIComponent(code)}`);
}
