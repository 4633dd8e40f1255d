/** The two files of a program that passes its messages as a case did. */
import { isBatched, trafficOf } from '../../../bench/messages/loops.ts';
import type { MessageShape, MessageWay, Params, RingSpec, WayCode } from '../../../src/lab.ts';
import { collectsByTimer } from './cases.ts';

const TIMER_LIMIT =
  'A batch is copied in its timer, so a message must not change after send(), and one that cannot be cloned ends the process.';

export function programFor(subject: RingSpec, shape: MessageShape, params: Params): string {
  const code = codeOf(subject, shape, params);
  const lines = params.producers > 1 ? fromWorkers(code, params) : toWorker(code, params);
  return lines.join('\n');
}

/** Returns what a user of that program must know, in whole sentences. */
export function limitsOf(subject: RingSpec, shape: MessageShape, params: Params): string[] {
  return [...codeOf(subject, shape, params).limits, ...(collectsByTimer(params) ? [TIMER_LIMIT] : [])];
}

function codeOf(subject: RingSpec, shape: MessageShape, params: Params): WayCode {
  return (subject.messages as MessageWay).code(trafficOf(shape, params));
}

function toWorker(code: WayCode, params: Params): string[] {
  const { create } = code;
  const start = create
    ? [...createQueue(create), `${startWorker('receiver', 'queue')};`]
    : [`const worker = ${startWorker('receiver')};`];
  return [
    '// sender.js',
    importThreads('Worker'),
    ...start,
    ...defineSend(code, create ? 'queue' : 'worker', params),
    '// receiver.js, with your function handle(message)',
    ...openInWorker(code),
    code.receive(create ? 'queue' : 'parentPort'),
  ];
}

function fromWorkers(code: WayCode, params: Params): string[] {
  const { create } = code;
  const loop = `for (let i = 0; i < ${params.producers}; i++)`;
  const receive = create
    ? [...createQueue(create), `${loop} ${startWorker('sender', 'queue')};`, code.receive('queue')]
    : [loop, `  ${code.receive(startWorker('sender'))}`];
  return [
    '// receiver.js, with your function handle(message)',
    importThreads('Worker'),
    ...receive,
    '// sender.js',
    ...openInWorker(code),
    ...defineSend(code, create ? 'queue' : 'parentPort', params),
  ];
}

/** A relative path would depend on the folder from which the program is started. */
function startWorker(file: string, workerData?: string): string {
  const options = workerData === undefined ? '' : `, { workerData: ${workerData} }`;
  return `new Worker(new URL('./${file}.js', import.meta.url)${options})`;
}

function createQueue({ name, args }: NonNullable<WayCode['create']>): string[] {
  return [`import { ${name} } from 'crosscore';`, `const queue = ${name}(${args});`];
}

function openInWorker({ create }: WayCode): string[] {
  if (create === undefined) return [importThreads('parentPort')];
  return [importThreads('workerData'), "import { open } from 'crosscore';", 'const queue = open(workerData);'];
}

function defineSend(code: WayCode, to: string, params: Params): string[] {
  if (!isBatched(params)) return [`const send = (message) => ${code.send(to, 'message')};`];
  if (!collectsByTimer(params)) return [`const sendMany = (batch) => ${code.sendMany(to)};`];
  return [
    'let batch = [];',
    `const flush = () => { try { ${code.sendMany(to)}; } finally { batch = []; } };`,
    `const send = (message) => { if (batch.push(message) === 1) setTimeout(flush, ${params.batchNs / 1e6}); };`,
  ];
}

function importThreads(name: string): string {
  return `import { ${name} } from 'node:worker_threads';`;
}
