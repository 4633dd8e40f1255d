/** What a thread of a pool runs: the thread's side of the protocol in pool-link.ts. */

import { syncBuiltinESMExports } from 'node:module';
import workerThreads from 'node:worker_threads';
import type { i32 } from '../../contract.ts';
import { typeError } from '../memory/errors.ts';
import { isThenable } from '../thenable.ts';
import { changeState, ENDED, followOwner, LAST_TURN } from '../threads/end-link.ts';
import { afterExitListeners } from '../threads/exit.ts';
import { pinAs } from '../threads/pinning.ts';
import { markCommunicating } from '../threads/threads.ts';
import { unpack } from '../values/notes.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import { ChunkRun } from './pool-chunk.ts';
import { pack } from './pool-errors.ts';
import { Link, VOID } from './pool-link.ts';
import {
  CHUNK,
  type Chunk,
  DEFINE,
  FAILED,
  type Failure,
  ITEM,
  KIND_BITS,
  PASSED,
  RETURNED,
  type Seat,
  type Target,
  taskModules,
  unreadable,
} from './pool-messages.ts';
import { type Parcel, Posted, parcelOf } from './pool-values.ts';
import { Waiter } from './pool-waiter.ts';

type Exported = (argument: unknown, index?: number) => unknown;
/** Never rejects, so that every request gets its reply. */
type Replying = Promise<void> | undefined;

const { stdout, stderr } = process;
const seat = workerThreads.workerData as Seat;
unpack({ value: seat.workerData, notes: seat.notes });
// The seat cannot come as a first message instead: a preloaded module that listens to `parentPort` would take it.
Object.assign(workerThreads, { workerData: seat.workerData });
syncBuiltinESMExports();
markCommunicating(); // through its results

const waiter = new Waiter(seat.link.event, 'always', () => link.hasMessage);
const link: Link = new Link(seat.link, seat.port, waiter.wake);
afterExitListeners(() => {
  link.port.handBack();
  changeState(seat.end.words, LAST_TURN, ENDED); // A blocked pool gets no `exit` event.
});

/** Both by the id of the target. Even the second `import()` of a module takes 20 µs. */
const targets = new Map<i32, Target>();
const functions = new Map<i32, Exported>();

seat.port.unref();
followOwner(seat.end);
void serve();

async function serve(): Promise<never> {
  if (seat.pin) await pinAs(seat.pin, seat.index, 'pool');
  for (let ticket = 0; ; ticket = (ticket + 1) | 0) {
    let hasSlept = false;
    while (!link.hasMessage && (hasSlept || !waiter.poll())) {
      const sleep = waiter.sleep();
      if (!sleep) continue;
      await sleep;
      hasSlept = true;
    }
    await handle(ticket); // also after a synchronous function, whose promise callbacks run before the next call
    if (!hasSlept && isTurnDue()) await takeTurn();
  }
}

function handle(ticket: i32): Replying {
  let value: unknown;
  try {
    value = link.receive();
  } catch (error) {
    return link.claim(ticket) ? reply(FAILED, new Posted(unreadable(error))) : reply(PASSED, 0);
  }
  if (link.header === VOID) {
    link.claim(ticket);
    return reply(PASSED, 0);
  }
  const kind = link.header & ((1 << KIND_BITS) - 1);
  const id = link.header >> KIND_BITS;
  if (kind === DEFINE) targets.set((value as Target).id, value as Target);
  if (!link.claim(ticket) || kind === DEFINE) return reply(PASSED, 0);
  const target = targets.get(id)!;
  if (kind === CHUNK) return runChunk(target, value as Chunk);
  const exported = functions.get(id);
  return exported
    ? call(target, exported, value)
    : load(target).then((loaded) => call(target, loaded, value), replyThrown);
}

function call(target: Target, exported: Exported, argument: unknown): Replying {
  try {
    const result = exported(argument);
    if (!isThenable(result)) return replyReturned(target, result);
    return Promise.resolve(result)
      .then((value) => replyReturned(target, value))
      .catch(replyThrown);
  } catch (error) {
    return replyThrown(error);
  }
}

function replyReturned(target: Target, result: unknown): Replying {
  return reply(RETURNED, parcelOf(result, target));
}

function replyThrown(error: unknown): Replying {
  return reply(FAILED, new Posted({ what: undefined, cause: pack(error) } satisfies Failure));
}

async function runChunk(target: Target, chunk: Chunk): Promise<void> {
  const run = new ChunkRun(target, chunk, seat.status);
  let exported: Exported | undefined;
  try {
    exported = functions.get(target.id) ?? (await load(target));
    await reply(RETURNED, await run.results(exported), (error) => run.failToSend(error));
  } catch (error) {
    await reply(FAILED, new Posted(run.fail(error, exported ? undefined : target.module)));
  }
  seat.status[ITEM] = 0; // plain: read by the pool after this thread has ended
}

/** @param failureOf - describes the error if the parcel cannot be cloned. */
function reply(header: i32, parcel: Parcel, failureOf?: (error: unknown) => Failure): Replying {
  // What a thread has printed is lost if the process ends before the main thread has it.
  if (stdout.writableLength > 0 || stderr.writableLength > 0)
    return flushOutput().then(() => send(header, parcel, failureOf));
  send(header, parcel, failureOf);
  return undefined;
}

function send(header: i32, parcel: Parcel, failureOf?: (error: unknown) => Failure): void {
  try {
    link.send(header, parcel);
  } catch (error) {
    link.send(FAILED, new Posted(failureOf?.(error) ?? { what: undefined, cause: pack(error) }));
  }
}

async function flushOutput(): Promise<void> {
  for (const stream of [stdout, stderr])
    if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve));
}

async function load({ id, module, name }: Target): Promise<Exported> {
  taskModules.add(module);
  const exports = await import(module);
  // The default export of a CommonJS module is its `exports`, where compilers also put `export default`.
  const commonJs = exports.default;
  const isOwn = commonJs !== undefined && commonJs !== null && (name === 'default' || Object.hasOwn(commonJs, name));
  const found =
    typeof exports[name] === 'function' ? exports[name] : ((isOwn ? commonJs[name] : undefined) ?? exports[name]);
  const exported = await found; // A module may export a promise of its function, as for Piscina.
  if (typeof exported !== 'function')
    throw typeError(
      name === 'default'
        ? `Expected a function as default export, found ${typeof exported}: write export default (item) => ….`
        : `Expected a function as export '${name}', found ${typeof exported}: write export function ${name}(…).`,
    );
  functions.set(id, exported);
  return exported;
}
