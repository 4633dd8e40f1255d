/** One consumer and several producers: by their number, across sockets, and with work for each item. */
import { siteName } from '../../src/lab/plan/spots.ts';
import { isCachedPair } from '../../src/lab/subject-predicates.ts';
import {
  ascending,
  COST,
  counted,
  crossoverOf,
  type Figure,
  type Findings,
  isObject,
  lacksPlaces,
  mostPerCpu,
  named,
  outcomeClause,
  outcomeOf,
  type Params,
  pickAll,
  RATE,
  type RingSpec,
  type SectionSpec,
  type Site,
  type SummaryRow,
  type SweepContext,
  sectionFor,
  type TableSpec,
} from '../../src/lab.ts';
import { place } from '../../src/machine/placement.ts';
import { FOR_MANY, isPlainObject, OBJECTS_OR_SIMULATED } from './subjects.ts';

/** What `ring({ producers })` runs for several producers; a simulation has only the algorithm. */
export const SHARED = ['ring(mpmc-vyukov)', 'mpmc-vyukov'];
export const LOCKED = ['ring(mpmc-mutex)', 'mpmc-mutex'];
/** What it runs for any number. */
const USUAL = ['ring()', 'spsc-cached', ...SHARED];
/** With the consumer: 1, 3, 7 and 15 producers. */
const THREADS = [2, 4, 8, 16];
const ONE_SOCKET = 'cores';
const SINGLE_WRITERS = 'With one producer, each index has a single writer, so the ring needs no lock.';

const isShared = named(...SHARED);
const takesMany = named(...SHARED, ...LOCKED);
const takesOne = (ring: RingSpec): boolean => isPlainObject(ring) || isCachedPair(ring);

const common = {
  scenario: 'many',
  scenarioFor: (ring: RingSpec) => (isObject(ring) ? 'blocking' : 'many'),
  backends: OBJECTS_OR_SIMULATED,
  baseline: () => false, // rings are compared at one number of producers
  views: ['curves'],
  x: 'producers',
  // The section `scaling` serves --param first, because it also takes several consumers.
  workload: { over: FOR_MANY, isPreferred: (): boolean => false },
} as const;

export const byProducers: SectionSpec = sectionFor('ring', {
  ...common,
  id: 'producers',
  title: 'From one producer to many',
  question: 'How does the throughput into one consumer change with the number of producers?',
  setup:
    'Each producer pushes integers into the same ring as fast as it can, and one consumer pops them, with a CPU for each thread.',
  law: 'a single producer owns the tail; several take turns with its cache line, so more of them move fewer items',
  effort: 'thorough',
  subjects: (ring) => takesOne(ring) || takesMany(ring),
  sweep(context, ring) {
    const { threads, cpus, isBrief, effort } = context;
    const inner = isBrief || effort === 'thorough' ? THREADS.filter((count) => count < Math.max(...threads)) : [];
    const counts = ascending([...inner, ...threads]).filter((count) => count >= 2 && count <= cpus);
    return counts.filter((count) => (count === 2 ? !isShared(ring) : !takesOne(ring))).map(withProducers);
  },
  label: (_params, { name }) => name,
  takeaways: [
    {
      ...crossoverOf({ section: 'producers', over: FOR_MANY }),
      cause: {
        'ring()': SINGLE_WRITERS,
        'spsc-cached': SINGLE_WRITERS,
      },
    },
  ],
});

export const acrossSockets: SectionSpec = sectionFor('ring', {
  ...common,
  id: 'sockets',
  title: 'Producers within and across sockets',
  question: 'What does it cost if the threads of one ring alternate between two sockets?',
  setup: 'Producers push integers to one consumer, with all threads on one socket or alternating between two.',
  onRequest: true,
  lacks: (context) =>
    lacksPlaces(context) ?? (socketsOf(context).length < 2 ? '2 sockets, as --machine xeon-2s has' : undefined),
  subjects: takesMany,
  sites(context): Site[] {
    const [first, second] = socketsOf(context);
    const alternating = first.flatMap((cpu, at) => (at < second.length ? [cpu, second[at]] : []));
    return [
      { policy: ONE_SOCKET, name: 'one socket' },
      { policy: alternating.slice(0, Math.max(...THREADS)).join(), name: 'two sockets', ownCpus: true },
    ];
  },
  sweep(context) {
    const [first] = socketsOf(context);
    const counts = [...THREADS, first.length].filter((count) => count <= Math.min(first.length, Math.max(...THREADS)));
    return ascending(counts.filter((count) => count >= 2)).map(withProducers);
  },
  label: (_params, { name }, site) => `${name}, ${siteName(site)}`,
  takeaways: [
    {
      figures: socketFigures,
      sentence: socketSentence,
      cause:
        'The ring’s cache lines cross the interconnect whenever the next thread that needs them is on the other socket.',
    },
  ],
});

export const producersWithWork: SectionSpec = sectionFor('ring', {
  id: 'producer-work',
  title: 'Producers that work on each item',
  question: 'Which ring is fastest if each of several producers works on its items?',
  setup: 'Several producers compute for a fixed time before each push, and one consumer pops their items.',
  law: 'time per item = work / producers + the cost of the ring; the more work, the fewer pushes collide',
  scenario: 'fan-in',
  onRequest: true,
  subjects: takesMany,
  backends: OBJECTS_OR_SIMULATED,
  sweep(context) {
    const threads = Math.max(mostPerCpu(context) ?? 0, 3);
    return [0, 100, 1000, 10_000].map((workNs) => ({ producers: threads - 1, workNs }));
  },
  label: ({ producers }, { name }) => `${name}, ${counted(producers, 'producer')}`,
  x: 'workNs',
  views: ['curves'],
  // The sections with one producer serve --param workNs first.
  workload: { over: FOR_MANY, isPreferred: () => false },
  takeaways: [crossoverOf({ section: 'producer-work', over: FOR_MANY })],
});

function withProducers(threads: number): Params {
  return { producers: threads - 1, consumers: 1 };
}

/** One CPU of each core, by socket, in the order in which threads fill them. */
function socketsOf({ topology }: SweepContext): number[][] {
  const { cpus: order } = place(topology, ONE_SOCKET, topology.cpus.length);
  const cpus = order.flatMap((cpu) => topology.cpus.find(({ id }) => id === cpu) ?? []);
  const cores = [...Map.groupBy(cpus, ({ core }) => core).values()].map(([first]) => first);
  return [...Map.groupBy(cores, (cpu) => cpu.package).values()].map((socket) => socket.map(({ id }) => id));
}

/** The default ring with the most producers, on two sockets and on one. */
function socketPair(found: Findings): (SummaryRow | undefined)[] {
  const rows = pickAll(found, { section: 'sockets', subject: [...SHARED, ...LOCKED] });
  const across = rows.filter(({ cell }) => cell.placement.policy !== ONE_SOCKET);
  const two = across.sort((a, b) => b.cell.threads - a.cell.threads).at(0);
  return [two, rows.find((row) => !across.includes(row) && row.cell.threads === two?.cell.threads)];
}

function socketFigures(found: Findings): Figure[] {
  const [two, one] = socketPair(found);
  return one ? found.figure(two, one, {}, COST) : [];
}

function socketSentence([ratio]: readonly Figure[], found: Findings): string {
  const outcome = outcomeOf(found.record, ratio);
  const [{ params, subject }] = outcome.cases;
  const setting = `With ${counted(params.producers, 'producer')}`;
  return outcomeClause(outcome, { setting, subject, where: 'on two sockets', than: 'on one' });
}

export const PRODUCER_TABLE: TableSpec = {
  name: 'Into one consumer',
  section: ['producers', 'many-to-one'],
  quantity: RATE,
  byThreads: true,
  countedBy: 'producers',
  rows: (found) =>
    hasProducerTable(found) ? [{ subject: USUAL, name: 'ring({ producers })' }, { subject: LOCKED }] : [],
};

/** With two CPUs, a second producer would be oversubscribed. A default run has the curve of `many-to-many` instead. */
function hasProducerTable({ cpus, record }: Findings): boolean {
  const ids = record.sections.map(({ id }) => id);
  return cpus > 2 && (ids.includes('producers') || !ids.includes('many-to-many'));
}
