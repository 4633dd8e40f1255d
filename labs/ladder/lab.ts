import type { CallSpec, EventcountSpec, OperationSpec, SignalSpec } from '../../src/contract.ts';
import type { ClaimSpec } from '../../src/lab/claims.ts';
import type { Rows } from '../../src/lab/findings.ts';
import { COST } from '../../src/lab/quantities.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { figureValue, statedValue } from '../../src/results/figure-text.ts';
import { isFunction, outsideOverInside } from './headline.ts';

const isPlain = (operation: OperationSpec) => operation.family === 'plain';
const isAdd = (operation: OperationSpec) => operation.family === 'fetch-and-add';
const swaps = (signal: SignalSpec) => signal.writes === 'compare-exchange';
const isEventLoop = (eventcount: EventcountSpec) => eventcount.waiting === 'event-loop';
const parks = (eventcount: EventcountSpec) => eventcount.waiting === 'park' && eventcount.wakes === 'when-waited-for';
const isPort = (eventcount: EventcountSpec) => eventcount.peer?.wraps === 'message-port';
const isNewThread = (call: CallSpec) => call.callee === 'new-thread';
const isSocket = (call: CallSpec) => call.callee === 'socket';

/** The states of a line in bench/operation/line-state.ts: what another core has of it. */
const OWN = 0;
const MODIFIED = 3;

const OWN_CPUS = [{ policy: 'cores', ownCpus: true }] as const;
/** A pinned thread would keep the threads that it starts on its own CPU. */
const ANY_CPU = [{ policy: 'none' }] as const;

/** One step outward: the row, and the one within it. */
function step<S extends CallSpec | EventcountSpec | SignalSpec, T extends CallSpec | EventcountSpec | SignalSpec>(
  claim: Pick<ClaimSpec, 'id' | 'title' | 'law'>,
  outer: Rows<S>,
  inner: Rows<T>,
  above = 2,
): ClaimSpec<never> {
  const rows = { ...outer, backend: 'js' } as Rows<never>;
  return { ...claim, holds: [{ rows, is: { above }, than: inner as Rows<never>, quantity: COST }] };
}

const CORE: Rows<SignalSpec> = { section: 'hop', subjects: swaps };
const PARKED: Rows<EventcountSpec> = { section: 'wake-ups', subjects: parks };
const LOOP: Rows<EventcountSpec> = { section: 'wake-ups', subjects: isEventLoop };
const PORT: Rows<EventcountSpec> = { section: 'wake-ups', subjects: isPort };

export default {
  name: 'ladder',
  title: 'From a function call to a network',
  question: 'How do the latencies of a function call, a message to another core and a network round trip compare?',
  threads: () => [2],
  sizedToMachine: ['poolMB'],
  sections: [
    sectionFor('call', {
      id: 'calls',
      title: 'Local and remote calls',
      question: 'What does a trivial call cost if it goes to a function, a thread pool, a new thread or a server?',
      law: 'the higher the latency of a call, the more work it must carry to be worthwhile',
      scenario: 'request',
      scenarioFor: (call) => (isFunction(call) ? 'nested' : 'request'),
      subjects: () => true,
      backends: { wasm: false },
      sites: () => ANY_CPU,
      label: (_params, { title }) => title,
      views: ['latency-ladder'],
      answers: [
        {
          question: 'How do a function call, a message to another core and a network round trip compare?',
          sentence: ([core, network]) =>
            `A message to another core takes ${statedValue(core)} as long as a function call. A typical LAN round trip takes ${figureValue(network)} as long again`,
          notModelled: 'JavaScript',
          figures: outsideOverInside,
        },
      ],
      claims: [
        step(
          {
            id: 'core',
            title: 'A message to another core takes at least twice as long as a function call',
            law: 'a call stays in the core’s pipeline; a message waits for a cache line to be transferred',
          },
          CORE,
          { section: 'calls', subjects: isFunction },
        ),
        step(
          {
            id: 'notify',
            title: 'Waking a parked thread takes at least twice as long as reaching a spinning one',
            law: 'a spinning thread sees the cache line itself; a parked one needs two system calls, the scheduler and a context switch',
          },
          PARKED,
          CORE,
        ),
        step(
          {
            id: 'event-loop',
            title: 'Waking an event loop takes longer than waking a parked thread',
            law: 'the event loop is parked too, and then polls, takes a task from a queue and enters JavaScript anew',
          },
          LOOP,
          PARKED,
          1,
        ),
        step(
          {
            id: 'worker',
            title: 'Starting a worker takes at least twice as long as waking an event loop',
            law: 'a worker is a thread, an isolate and a Node.js environment, which all start before its first cache line runs',
          },
          { section: 'calls', subjects: isNewThread },
          LOOP,
        ),
        step(
          {
            id: 'socket',
            title: 'A TCP round trip within the machine takes longer than a postMessage hop',
            law: 'both end in an event loop; TCP goes there and back, and passes through the kernel’s network stack each way',
          },
          { section: 'calls', subjects: isSocket },
          PORT,
          1,
        ),
      ],
    }),
    sectionFor('operation', {
      id: 'plain',
      title: 'Plain memory',
      question: 'What does it cost to load and store a thread-local variable?',
      law: 'the word is in the first-level cache; no other core takes part',
      scenario: 'own',
      effort: 'default',
      subjects: isPlain,
      backends: { wasm: false },
      label: (_params, { title }) => title,
    }),
    sectionFor('operation', {
      id: 'atomics',
      title: 'Atomics, uncontended and contended',
      question: 'What does an atomic add cost on a local cache line, and on one that another core has just changed?',
      law: 'on a local cache line an atomic costs instructions; on a contended one it costs a transfer',
      scenario: 'line-state',
      subjects: isAdd,
      backends: { wasm: 'default' },
      sites: () => OWN_CPUS,
      sweep: ({ effort }) => (effort === 'quick' ? [{ state: MODIFIED }] : [{ state: OWN }, { state: MODIFIED }]),
      label: ({ state }, { title }) => `${state === OWN ? 'Uncontended' : 'Contended'} ${title.toLowerCase()}`,
    }),
    sectionFor('signal', {
      id: 'hop',
      title: 'A message to another core',
      question: 'How long until another core, which spins, has seen a write of this one?',
      law: 'one transfer of a cache line',
      scenario: 'ping-pong',
      subjects: swaps,
      backends: { wasm: false },
      sites: () => OWN_CPUS,
      label: () => 'Message to another core',
    }),
    sectionFor('eventcount', {
      id: 'wake-ups',
      title: 'Wake-ups',
      question: 'How long does a message take if the other thread sleeps, in Atomics.wait or in its event loop?',
      law: 'the kernel must wake it: system calls, the scheduler, a context switch',
      scenario: 'wake-up',
      scenarioFor: (eventcount) => (isEventLoop(eventcount) ? 'wake-up-loop' : 'wake-up'),
      subjects: (eventcount) => parks(eventcount) || isEventLoop(eventcount),
      backends: { wasm: false },
      sites: () => OWN_CPUS,
      sweep: () => [{ gapUs: 100 }],
      label: (_params, eventcount) =>
        isPort(eventcount)
          ? 'postMessage hop'
          : isEventLoop(eventcount)
            ? `${eventcount.title} hop`
            : 'Wait and notify',
    }),
  ],
} satisfies LabSpec;
