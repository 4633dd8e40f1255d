/** The two files of a program that passes its messages as a case did. */
import { isBatched, trafficOf } from '../../../bench/messages/loops.ts';
import type { MessageShape, MessageWay, Params, RingSpec, WayCode } from '../../../src/lab.ts';
import { collectsByTimer } from './cases.ts';

export function programFor(subject: RingSpec, shape: MessageShape, params: Params): string {
  const code = (subject.messages as MessageWay).code(trafficOf(shape, params));
  const lines = params.producers > 1 ? fromWorkers(code, params) : toWorker(code, params);
  return lines.join('\n');
}

function toWorker(code: WayCode, params: Params): string[] {
  const { create } = code;
  const start = create
    ? [...createQueue(create), "new Worker('./receiver.js', { workerData: queue });"]
    : ["const worker = new Worker('./receiver.js');"];
  return [
    '// sender.js',
    importThreads('Worker'),
    ...start,
    ...defineSend(code, create ? 'queue' : 'worker', params),
    '// receiver.js, with your function handle(message)',
    ...openInWorker(code),
    code.receive(create ? 'queue' : 'parentPort', isBatched(params)),
  ];
}

function fromWorkers(code: WayCode, params: Params): string[] {
  const { create } = code;
  const loop = `for (let i = 0; i < ${params.producers}; i++)`;
  const receive = create
    ? [
        ...createQueue(create),
        `${loop} new Worker('./sender.js', { workerData: queue });`,
        code.receive('queue', isBatched(params)),
      ]
    : [loop, `  ${code.receive("new Worker('./sender.js')", isBatched(params))}`];
  return [
    '// receiver.js, with your function handle(message)',
    importThreads('Worker'),
    ...receive,
    '// sender.js',
    ...openInWorker(code),
    ...defineSend(code, create ? 'queue' : 'parentPort', params),
  ];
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
    `const flush = () => { ${code.sendMany(to)}; batch = []; };`,
    `const send = (message) => { if (batch.push(message) === 1) setTimeout(flush, ${params.batchNs / 1e6}); };`,
  ];
}

function importThreads(name: string): string {
  return `import { ${name} } from 'node:worker_threads';`;
}
