import type { AnySubject, CounterSpec, DelegationSpec, Params } from '../../src/contract.ts';
import { ADD } from '../../src/delegation/_object.ts';
import type { Rows } from '../../src/lab/findings.ts';
import { COST, medianOf, type Quantity } from '../../src/lab/quantities.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { LabSpec, MeasuredFrom } from '../../src/lab/spec.ts';
import raft from '../../src/replication/protocols/raft.ts';
import { figureValue, statedValue } from '../../src/results/figure-text.ts';
import { ON_THREADS } from './on-threads.ts';
import { isProtocol, PROTOCOLS } from './protocols.ts';
import { FAULTS, SIMULATED } from './simulated.ts';

const isCas = ({ family, tunables }: CounterSpec) => family === 'compare-and-swap' && tunables === undefined;
const isMutex = ({ runs, waiting }: DelegationSpec) => runs === 'caller' && waiting === 'spin-then-park';
const isOwner = ({ runs }: DelegationSpec) => runs === 'server';

/** The protocol that the headline and the quick preset are about. */
const isRaft = (subject: AnySubject) => isProtocol(subject) && subject.protocol === raft;
const raftFirst = (subject: AnySubject): MeasuredFrom => isRaft(subject) || (isProtocol(subject) && 'default');

/** The protocols run only in JavaScript, so everything does. */
const backends = { wasm: false };
const backend = 'js';

/** A simulation takes no CPU of its own. */
const sites = () => [{ policy: 'none' }];

const SESSIONS = 64;

function servicesOf(subject: AnySubject): Params {
  return { services: isProtocol(subject) ? Object.keys(subject.protocol.services ?? {}).length : 0 };
}

const label = ({ postMessage }: Params, { name, family }: AnySubject) =>
  `${name}, ${family}${postMessage ? ', by postMessage' : ''}`;

const CAS: Rows = { section: 'instruction', backend };
const OWNER: Rows<DelegationSpec> = { section: 'one-copy', subjects: isOwner, backend };
const THREADS: Rows = { section: 'threads', subjects: isRaft, backend };
const PROFILED: Rows = { section: 'profile', params: { postMessage: 0 }, backend };
const CONTINENTS: Rows = { section: 'links', subjects: isRaft, params: { continents: 3 }, backend };

const shareIn = (id: string, ...names: string[]): Quantity =>
  medianOf(id, 'share', ({ figures }) => names.reduce((sum, name) => sum + (figures?.[name] ?? Number.NaN), 0));
const ENCODING = shareIn('encoding', 'jsonShare', 'copyingShare');
const LINK = shareIn('link', 'linkShare');

export default {
  name: 'replication',
  title: 'The cost of agreement',
  question:
    'What does it cost to keep a counter with one instruction, with replicas on threads, and on three continents?',
  threads: () => [2],
  own: { subjects: PROTOCOLS, scenarios: [...ON_THREADS, ...SIMULATED] },
  sections: [
    sectionFor('call', {
      id: 'threads',
      title: 'From one instruction to three continents',
      question: 'How long does one update take with three replicas, each on a thread of its own?',
      law: 'an update waits for a round trip to the store, and for at least one more among its replicas',
      scenario: 'cluster-latency',
      subjects: raftFirst,
      backends,
      sweep: (_, subject) => [servicesOf(subject)],
      label,
      views: ['agreement', 'messages', 'percentiles'],
      answers: [
        {
          question: 'What does agreement cost?',
          sentence: ([threads, cas, continents, encoding, link]) =>
            `An update takes ${figureValue(cas)} with a compare-and-swap, ${statedValue(threads)} with Raft on threads, and ${statedValue(continents)} with Raft on three simulated continents` +
            (link
              ? `. The time on threads is not the cost of the hardware: under load, the link takes ${figureValue(link)} of it, JSON, copying and freezing ${figureValue(encoding)}, and the protocol and its runtime the rest`
              : ''),
          notModelled: 'JavaScript',
          figures(found) {
            const figures = [THREADS, CAS, CONTINENTS].flatMap((rows) =>
              found.figure(found.select(rows, '', backend)[0]),
            );
            const [profiled] = found.select(PROFILED, '', backend);
            const shares = [ENCODING, LINK].flatMap((quantity) => found.figure(profiled, undefined, {}, quantity));
            return figures.length === 3 ? [...figures, ...shares] : [];
          },
        },
      ],
      claims: [
        {
          id: 'replicas-cost',
          title: 'An update takes at least ten times as long with Raft as with one owner thread',
          law: 'an owner needs one round trip of a cache line; replicas also encode, log and acknowledge the update',
          holds: [{ rows: THREADS, is: { above: 10 }, than: OWNER as Rows, quantity: COST }],
        },
      ],
    }),
    sectionFor('counter', {
      id: 'instruction',
      title: 'One instruction',
      question: 'How fast does one thread update a counter with a compare-and-swap?',
      scenario: 'add',
      subjects: isCas,
      backends,
      sweep: () => [{ threads: 1 }],
      label: () => 'Compare-and-swap',
    }),
    sectionFor('delegation', {
      id: 'one-copy',
      title: 'A mutex and an owner thread',
      question: 'How fast does one thread update a counter under a mutex, or by asking the thread that owns it?',
      scenario: 'asking',
      scenarioFor: (subject) => (isOwner(subject) ? 'asking-server' : 'asking'),
      subjects: (subject) => isMutex(subject) || isOwner(subject),
      backends,
      sweep: (_, subject) => [{ threads: isOwner(subject) ? 2 : 1, operation: ADD }],
      label: (_, subject) => (isOwner(subject) ? 'Owner thread' : 'Mutex'),
    }),
    sectionFor('call', {
      id: 'throughput',
      title: 'Throughput on threads',
      question: `How many reads and updates per second do three replicas complete, with ${SESSIONS} in flight?`,
      law: 'a leader sends many updates in one message, so the messages per operation fall towards the client’s two',
      scenario: 'cluster-throughput',
      effort: 'default',
      subjects: isProtocol,
      backends,
      sweep: (_, subject) => [{ sessions: SESSIONS, ...servicesOf(subject) }],
      label,
      views: ['strategies', 'messages', 'percentiles'],
    }),
    sectionFor('call', {
      id: 'transport',
      title: 'Rings against postMessage',
      question: 'How much faster is Raft over rings than if the same batches travel by postMessage?',
      scenario: 'cluster-throughput',
      effort: 'default',
      subjects: isRaft,
      backends,
      sweep: () => [0, 1].map((postMessage) => ({ sessions: SESSIONS, postMessage })),
      baseline: (_subject, _backend, { postMessage }) => postMessage === 1,
      label,
      views: ['strategies'],
    }),
    sectionFor('call', {
      id: 'profile',
      title: 'Where the time on threads goes',
      question: `What do the threads of Raft and its client spend their time on, with ${SESSIONS} operations in flight?`,
      law: 'every message is copied, frozen, encoded and decoded; the link moves a whole batch at once',
      scenario: 'cluster-throughput',
      effort: 'default',
      subjects: isRaft,
      backends,
      sweep: () => [0, 1].map((postMessage) => ({ sessions: SESSIONS, postMessage, profiled: 1 })),
      label: (params, subject) => `${label(params, subject)}, profiled`,
      views: ['message-costs'],
    }),
    sectionFor('call', {
      id: 'links',
      title: 'Latency over simulated links',
      question: 'How long does an update take in a LAN, and with replicas in New York, London and Tokyo?',
      law: 'a quorum waits for its nearest majority, and a chain for every link',
      scenario: 'simulated-latency',
      subjects: isProtocol,
      backends,
      sites,
      sweep: () => [{ continents: 1 }, { continents: 3 }],
      label: ({ continents }, { name }) =>
        `${name}, ${continents > 1 ? 'three simulated continents' : 'simulated LAN'}`,
      views: ['reads'],
    }),
    sectionFor('call', {
      id: 'faults',
      title: 'Availability in a simulated LAN',
      question: 'For how long does no update succeed after the leader crashes, or is cut off from the other servers?',
      law: 'with a leader, the outage is the timeout that detects its failure; without one, only its clients wait',
      scenario: 'simulated-outage',
      subjects: raftFirst,
      backends,
      sites,
      sweep: () => FAULTS.map((_, fault) => ({ fault })),
      label: ({ fault }, { name }) => `${name}, ${FAULTS[fault] ?? 'no fault'}, simulated`,
      views: ['cases'],
    }),
  ],
} satisfies LabSpec;
