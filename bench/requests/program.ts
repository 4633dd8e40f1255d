/** A way's program, as the lab measures it and as it prints it. The two differ only in where their imports are. */
import { setEnvironmentData } from 'node:worker_threads';
import type { ProgramSettings, RequestWay } from '../../src/contract.ts';
import { moduleUrl } from '../../src/io/paths.mjs';
import { usedSources } from '../../src/kernel/loader/hooks.mjs';
import type { Prepared } from '../../src/user-modules/prepare.ts';

export type Request = (message: unknown) => Promise<unknown>;

const SERVED = new URL('./served.mjs', import.meta.url);
const LIBRARY = moduleUrl(new URL('../../src/library/index.ts', import.meta.url));
const MAIN_FILE = 'requests-main.mjs';
const WORKER_FILE = 'requests-worker.mjs';

/** Runs the way's program in this thread, and returns its function `request`. */
export async function startProgram(way: RequestWay, file: Prepared, workers: number): Promise<Request> {
  setEnvironmentData('crosscore.requests', { file, sources: usedSources() }); // for served.mjs
  const settings: ProgramSettings = {
    workers,
    replyFile: literal(SERVED.href),
    workerFile: '',
    packageNamed: (name) => literal(name === 'crosscore' ? LIBRARY.href : import.meta.resolve(name)),
  };
  const workerFile = literal(dataUrl(way.workerSource?.(settings) ?? ''));
  return (await import(dataUrl(way.mainSource({ ...settings, workerFile })))).request;
}

/**
 * Returns the files of a program that sends one request, each after a comment with its name.
 *
 * @param fileName - of the user's file, with its extension.
 */
export function printedProgram(way: RequestWay, fileName: string, workers: number): string {
  const replyFile = literal(`./${fileName.replace(/[%#?\\\t\n\r]/g, encodeURIComponent)}`);
  const settings = { workers, replyFile, workerFile: literal(`./${WORKER_FILE}`), packageNamed: literal };
  const worker = way.workerSource?.(settings);
  return [
    `// ${MAIN_FILE}, beside your file`,
    `import { message } from ${replyFile};`,
    way.mainSource(settings),
    'console.log(await request(message(0)));',
    ...(worker === undefined ? [] : [`// ${WORKER_FILE}, beside your file`, worker]),
  ].join('\n');
}

function literal(text: string): string {
  return text.includes("'") ? JSON.stringify(text) : `'${text}'`;
}

function dataUrl(source: string): string {
  return `data:text/javascript,${encodeURIComponent(source)}`;
}
