/** The CPU time of a server that sends its log records to a worker at a fixed rate, singly or in batches. */
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { isMainThread, type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import { markdownTable } from '../../../src/io/markdown-table.ts';
import { twoDigits } from '../../../src/io/quantity.ts';
import { type Channel, channel, open } from '../../../src/library/index.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { interleave, pairedRatioText, typicalOf } from '../interleave.ts';
import { WrongResult } from './trial.ts';

const RECORDS_PER_SECOND = 50_000;
/** The records that are due are sent in one turn of the event loop, so a batch has about 50. */
const TURN_MS = 1;
/** V8 optimizes the async path only after tens of thousands of records, and its compiler's CPU time would count. */
const WARM_UP_MS = 2000;
const TRIAL_MS = 500;
/** With this text, a record's JSON has about 200 bytes. */
const TEXT = 'GET /orders/4711/items 200 '.padEnd(140, '.');
const FIELDS = { id: 'u32', time: 'f64', level: 'u8', text: 'string' } as const;
/** The level of the record that follows a trial, and asks for the number of records in it. */
const END = 0;
const INFO = 30;

interface LogRecord {
  readonly id: number;
  readonly time: number;
  readonly level: number;
  readonly text: string;
}

interface Program {
  readonly label: string;
  readonly isBatched: boolean;
  /** Without a channel, the records are posted. */
  readonly createChannel?: () => Channel<LogRecord>;
}

interface Receiver {
  readonly isBatched: boolean;
  readonly log: Channel<LogRecord> | undefined;
}

/** The first program of each form is the baseline of the others. */
const PROGRAMS: readonly Program[] = [
  { label: '`postMessage`', isBatched: false },
  { label: '`channel()`, `send`', isBatched: false, createChannel: () => channel() },
  { label: '`postMessage`, an array', isBatched: true },
  { label: '`channel()`, `sendMany`', isBatched: true, createChannel: () => channel() },
  { label: '`channel({ type })`, `sendMany`', isBatched: true, createChannel: () => channel({ type: FIELDS }) },
];

class Server implements AsyncDisposable {
  readonly #isBatched: boolean;
  readonly #log: Channel<LogRecord> | undefined;
  readonly #worker: Worker;

  constructor({ isBatched, createChannel }: Program) {
    this.#isBatched = isBatched;
    this.#log = createChannel?.();
    const receiver: Receiver = { isBatched, log: this.#log };
    this.#worker = new Worker(new URL(import.meta.url), { workerData: receiver });
  }

  /** Returns how many CPUs the process has used. */
  async run(durationMs: number): Promise<number> {
    const total = (RECORDS_PER_SECOND * durationMs) / 1000;
    const startCpu = process.cpuUsage();
    const startMs = performance.now();
    for (let sent = 0; sent < total; ) {
      await setTimeout(TURN_MS);
      const due = Math.min(total, (RECORDS_PER_SECOND * (performance.now() - startMs)) / 1000);
      const records: LogRecord[] = [];
      while (sent < due) records.push({ id: sent++, time: Date.now(), level: INFO, text: TEXT });
      this.#send(records);
    }
    this.#send([{ id: total, time: Date.now(), level: END, text: '' }]);
    const [count] = await once(this.#worker, 'message');
    if (count !== total) throw new WrongResult(`Only ${count} of ${total} log records have arrived in order.`);
    const { user, system } = process.cpuUsage(startCpu);
    return (user + system) / 1000 / (performance.now() - startMs);
  }

  #send(records: readonly LogRecord[]): void {
    if (this.#log === undefined) {
      if (this.#isBatched) this.#worker.postMessage(records);
      else for (const record of records) this.#worker.postMessage(record);
    } else if (this.#isBatched) this.#log.sendMany(records);
    else for (const record of records) this.#log.send(record);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#worker.terminate();
  }
}

/** A table in Markdown. */
export async function compareLogRecords(rounds: number, seed: number): Promise<string> {
  await using stack = new AsyncDisposableStack();
  const servers = PROGRAMS.map((program) => stack.use(new Server(program)));
  for (const server of servers) await server.run(WARM_UP_MS);
  const cpus = await interleave(servers, rounds, createRandom(seed), (server) => server.run(TRIAL_MS));
  const rows = PROGRAMS.map(({ label, isBatched }, at) => {
    const baseline = PROGRAMS.findIndex((program) => program.isBatched === isBatched);
    const used = twoDigits(typicalOf(cpus[at]));
    if (at === baseline) return [isBatched ? 'batches' : 'one at a time', label, used, ''];
    return ['', label, used, pairedRatioText(cpus[baseline], cpus[at])];
  });
  const title = `Log records at ${RECORDS_PER_SECOND.toLocaleString('en')} per second`;
  return `### ${title}\n\n${markdownTable(['form', 'program', 'CPUs used', 'speedup of crosscore'], rows)}`;
}

async function receive({ isBatched, log }: Receiver, parent: MessagePort): Promise<void> {
  let count = 0;
  const countRecord = ({ id, level, text }: LogRecord): void => {
    if (level === END) {
      parent.postMessage(count);
      count = 0;
    } else if (id === count && text.length === TEXT.length) count++;
  };
  const countBatch = (records: readonly LogRecord[]): void => {
    for (const record of records) countRecord(record);
  };
  if (log === undefined) parent.on('message', isBatched ? countBatch : countRecord);
  else if (isBatched) for await (const records of open(log).batches()) countBatch(records);
  else for await (const record of open(log)) countRecord(record);
}

if (!isMainThread && parentPort) await receive(workerData, parentPort);
