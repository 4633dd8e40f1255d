/**
 * What the threads of a team run. Only a worker's parent learns that it has run out of heap, and the caller blocks. So the
 * members are children of a supervisor, which runs none of the user's code and sleeps in its event loop.
 */

import { parentPort, receiveMessageOnPort, setEnvironmentData, workerData } from 'node:worker_threads';
import { pack } from '../pool/pool-errors.ts';
import { ENDED, followOwner, setState, stateIn, WORKING } from '../threads/end-link.ts';
import { STDOUT, writeOutputDirectly } from '../threads/output.ts';
import { pinAs } from '../threads/pinning.ts';
import { markCommunicating } from '../threads/threads.ts';
import { startWorker } from '../threads/worker-entry.ts';
import { Copy } from '../values/copy.ts';
import type { Packed } from '../values/notes.ts';
import { publish } from '../waiting/publish.ts';
import { waitWatcher } from '../waiting/wait-watcher.ts';
import { DataCopy } from './data-copy.ts';
import { Member, markEnded, stop } from './fork-join.ts';
import { type Deliver, runLoop } from './loop.ts';
import { StallWatcher } from './stalls.ts';
import { importBodies, ThreadData } from './team-data.ts';
import {
  type DataUpdate,
  type Ending,
  IN_TEAM,
  type MemberStart,
  type Report,
  type Started,
  type SupervisorStart,
} from './team-messages.ts';

const start: SupervisorStart | MemberStart = workerData;
if ('self' in start)
  load(start).catch((error: unknown) => {
    // Uncaught, whatever --unhandled-rejections says.
    process.nextTick(() => {
      throw error;
    });
  });
else void supervise(start);

async function supervise(start: SupervisorStart): Promise<void> {
  setEnvironmentData(IN_TEAM, true);
  parentPort!.ref(); // its exit would close its port, whose last messages the caller may not have read
  parentPort!.postMessage(await Promise.all(start.memberPorts.map((_, self) => startMember(start, self))));
}

function startMember(start: SupervisorStart, self: number): Promise<Started> {
  const { module, memory, pin, entry, resourceLimits } = start;
  const [port, end] = [start.memberPorts[self], start.ends[self]];
  const workerData: MemberStart = { module, memory, pin, port, end, self };
  const worker = startWorker(new URL(entry), { workerData, transferList: [port, end.port], resourceLimits });
  let cause: Packed | undefined;
  return new Promise((resolve) => {
    worker.on('message', (message) => {
      if (message?.[IN_TEAM]) resolve(message[IN_TEAM]);
    });
    worker.on('error', (error) => {
      cause = pack(error);
    });
    worker.on('exit', (exitCode) => {
      const ending: Ending = { exitCode, cause };
      start.port.postMessage(ending);
      markEnded(memory.control, self);
      setState(end.words, ENDED); // after the ending was posted
      resolve(ending);
    });
  });
}

async function load({ module, memory, pin, port, end, self }: MemberStart): Promise<void> {
  writeOutputDirectly(STDOUT);
  markCommunicating(); // through the team's data
  if (pin) await pinAs(pin, self, 'team');
  const named = await importBodies(module);
  const data = new ThreadData([...named.values()], memory.args);
  const deliver: Deliver = (block, value) =>
    port.postMessage({ block, result: Copy.of(value, {}).packed } satisfies Report);
  const stalls = new StallWatcher(memory, self);
  const member = new Member(memory.control, self, {
    receiveData() {
      // A caller that was interrupted may have posted an update without announcing it, so the port is emptied.
      for (let received = receiveMessageOnPort(port); received; received = receiveMessageOnPort(port)) {
        const { scope, copy }: DataUpdate = received.message;
        data.update(scope, copy && new DataCopy(copy));
      }
    },
    work() {
      try {
        runLoop(memory, self, data.bound, deliver);
      } catch (error) {
        port.postMessage({ error: pack(error) } satisfies Report);
        stop(memory.control);
      }
      publish(); // what the body has pushed to a ring, since this event loop turns only at the end
    },
  });
  function serve(): void {
    waitWatcher.current = stalls;
    while (stateIn(end.words) === WORKING) member.serve();
    waitWatcher.current = undefined;
  }
  // In a later turn, so that warnings are printed first.
  setImmediate(() => {
    parentPort!.postMessage({ [IN_TEAM]: [...named.keys()] });
    followOwner(end, serve);
    serve();
  });
}
