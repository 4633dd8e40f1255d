import type { OperationSpec } from '../../src/contract.ts';
import type { ClaimSpec } from '../../src/lab/claims.ts';
import { bothValues, contrastOf } from '../../src/lab/contrast.ts';
import { distanceSites } from '../../src/lab/distance-sites.ts';
import { COST } from '../../src/lab/quantities.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { LabSpec, Site, SweepContext } from '../../src/lab/spec.ts';
import { DISTANCE_NAMES, DISTANCES } from '../../src/results/cpu-distance.ts';
import { statedValue } from '../../src/results/figure-text.ts';
import { lacksPool, lacksSecondCore } from './pool.ts';
import { isPooled, numberOf, STATES, type State } from './states.ts';

/** One that only reads, and one that reads and writes at once: what the others are compared with. */
const isLoad = (operation: OperationSpec) => operation.needs === 'copy';
const isAdd = (operation: OperationSpec) => operation.family === 'fetch-and-add';
const isPicked = (operation: OperationSpec) => isLoad(operation) || isAdd(operation);

const isPlain = (operation: OperationSpec) => operation.family === 'plain';

/** States that need no pool of lines: faulting in 128 MB of pages takes half a second per visit. */
const CHEAP = STATES.filter((state) => !isPooled(state));

function statesOf({ effort }: SweepContext, operation: OperationSpec): readonly State[] {
  return effort === 'thorough' || (effort === 'default' && isPicked(operation)) ? STATES : CHEAP;
}

const inState = (state: State, chained = 1) => ({ state: numberOf(state), chained });

/** Where the OS does not report its topology, threads run where it puts them. */
const ANYWHERE: readonly Site[] = [{ policy: 'none' }];

const isPresent = ({ name }: Site) => name !== undefined;
/** The only distance of a machine needs no name. */
const isOnly = (sites: readonly Site[]) => new Set(sites.filter(isPresent).map(({ name }) => name)).size === 1;

/** Every distance that the machine has. */
function everywhere({ topology }: SweepContext): readonly Site[] {
  if (topology.trust === 'unknown') return ANYWHERE;
  const sites = distanceSites(topology);
  return isOnly(sites) ? sites.map(({ policy }) => ({ policy })) : sites;
}

/** The nearest two cores; the siblings of a core where there is no other. */
function nearest({ topology }: SweepContext): readonly Site[] {
  if (topology.trust === 'unknown') return ANYWHERE;
  const sites = distanceSites(topology);
  const rank = ({ name = '' }: Site) =>
    name === DISTANCE_NAMES['smt-siblings'] ? DISTANCES.length : DISTANCES.indexOf(name);
  const [first] = sites.filter(isPresent).sort((a, b) => rank(a) - rank(b));
  if (!first) return sites; // each is left out with its reason
  return [isOnly(sites) ? { policy: first.policy } : first];
}

/** Short, as a terminal has 80 columns: the distance is left out where there is one only. */
function label({ state, chained }: Readonly<Record<string, number>>, { name }: OperationSpec, site: Site): string {
  const where = site.name === undefined ? '' : `, ${site.name}`;
  return `${name}, ${STATES[state]}${chained === 0 ? ', overlapping' : ''}${where}`;
}

const isBase = (operation: OperationSpec, backend: string, { state, chained }: Readonly<Record<string, number>>) =>
  isLoad(operation) && backend === 'wasm' && state === numberOf('own') && chained === 1;

type Operation = readonly [subjects: (operation: OperationSpec) => boolean, state: State, chained?: 0 | 1];

/** How much one operation costs in terms of another, between the nearest two cores. */
function costs(
  claim: Pick<ClaimSpec, 'id' | 'title' | 'law' | 'notModelled'>,
  [subjects, state, chained]: Operation,
  is: { above?: number; below?: number },
  than: Operation,
): ClaimSpec<OperationSpec> {
  const pooled = isPooled(state) ? { lacks: lacksPool } : { lacks: lacksSecondCore };
  const rows = { subjects, params: inState(state, chained) };
  return {
    ...claim,
    ...pooled,
    holds: [{ rows, is, than: { subjects: than[0], params: inState(than[1], than[2]) }, quantity: COST }],
  };
}

export default {
  name: 'line-state',
  title: 'Cache-line state',
  question: 'What do load, store, add, exchange and compare-and-swap cost in each state of the cache line?',
  threads: () => [2],
  sizedToMachine: ['poolMB'],
  sections: [
    sectionFor('operation', {
      id: 'own',
      title: 'Local cache lines',
      question: 'What does an operation cost a thread whose first-level cache has the cache line?',
      law: 'a load takes some cycles; an atomic read-modify-write, and on x86 an atomic store, also waits for the stores before it',
      scenario: 'own',
      subjects: () => true,
      backends: { js: 'default' },
      sweep: ({ effort }) => (effort === 'thorough' ? [{ chained: 1 }, { chained: 0 }] : [{ chained: 1 }]),
      baseline: (operation, backend, { chained }) => isLoad(operation) && backend === 'wasm' && chained === 1,
      label: ({ chained }, { name }) => (chained === 0 ? `${name}, overlapping` : name),
      views: ['strategies', 'backends'],
    }),
    sectionFor('operation', {
      id: 'states',
      title: 'Cache lines held by another core',
      question: 'What does an operation cost, one after the other, by state of the cache line?',
      law: 'a reader needs a copy of the cache line, a writer the only one; what is missing is fetched from where it is, or invalidated there',
      scenario: 'line-state',
      subjects: (operation) => isPicked(operation) || 'default',
      backends: { js: 'thorough' },
      sites: nearest,
      sweep: (context, operation) => statesOf(context, operation).map((state) => inState(state)),
      label,
      views: ['cases'],
      answers: [
        {
          question: 'What does an atomic add cost on a cache line that another core has modified?',
          figures: contrastOf(
            { section: 'states', subjects: isAdd, params: inState('modified') },
            { params: inState('own') },
          ),
          sentence: (figures) =>
            `An atomic add takes ${statedValue(figures[0])} as long on a cache line that another core has modified as on a local one: ${bothValues(figures)}`,
        },
        {
          question: 'How does its cost depend on the cache line’s state?',
          figures: STATES.map((state) => ({ rows: { subjects: isAdd, params: inState(state) } })),
        },
      ],
      claims: [
        costs(
          {
            id: 'transfer-is-the-price',
            title: 'On a cache line that another core has modified, an atomic add costs at most 1.35 times a load',
            law: 'the transfer is the price, not the instruction: atomics cost 8 to 35 % more than loads on non-local data (David, Guerraoui & Trigonakis, SOSP 2013, second hand)',
          },
          [isAdd, 'modified'],
          { below: 1.35 },
          [isLoad, 'modified'],
        ),
        costs(
          {
            id: 'shared-write-costs-a-transfer',
            title:
              'Writing a cache line of which another core has a copy costs about as much as fetching it (0.5 to 2 times)',
            law: 'a writer needs the only copy: the other one must be invalidated, which is a message there and back',
          },
          [isAdd, 'shared'],
          { above: 0.5, below: 2 },
          [isAdd, 'modified'],
        ),
        costs(
          {
            id: 'a-copy-is-enough-to-read',
            title: 'Reading a cache line of which another core has a copy costs no more than reading a local one',
            law: 'any number of cores may have a copy that no core changes',
          },
          [isLoad, 'shared'],
          { below: 1.2 },
          [isLoad, 'own'],
        ),
        costs(
          {
            id: 'owner-is-asked-either-way',
            title: 'Whether the other core has changed its only copy changes a load by a factor of 1.3 at most',
            law: 'the core that has the only copy must be asked, as it may have changed it (Goncharenko & Paznikov, CEUR 2590, abstract)',
          },
          [isLoad, 'exclusive'],
          { above: 1 / 1.3, below: 1.3 },
          [isLoad, 'modified'],
        ),
        costs(
          {
            id: 'plain-stores-do-not-wait',
            title: 'A plain increment of a shared cache line takes at most half of an atomic one',
            law: 'its store waits in the store buffer while the thread proceeds; an atomic operation waits until the other copy is gone',
          },
          [isPlain, 'shared'],
          { below: 0.5 },
          [isAdd, 'shared'],
        ),
      ],
    }),
    sectionFor('operation', {
      id: 'distances',
      title: 'By distance',
      question: 'How much does it matter how far away the other core is?',
      law: 'a cache line, and the request for it, take longer the farther apart the cores are',
      scenario: 'line-state',
      effort: 'default',
      subjects: (operation) => isPicked(operation) || 'thorough',
      backends: { js: false },
      sites: everywhere,
      sweep: ({ effort }) =>
        (effort === 'thorough' ? STATES : (['shared', 'modified'] as const)).map((state) => inState(state)),
      label,
      views: ['cases'],
    }),
    sectionFor('operation', {
      id: 'overlap',
      title: 'Dependent or overlapping',
      question: 'Does the CPU fetch several cache lines at a time when no operation has to wait for the one before?',
      law: 'loads overlap, as many as there are buffers for misses; an atomic read-modify-write blocks instruction-level parallelism (Schweizer, Besta & Hoefler, PACT 2015, abstract)',
      scenario: 'line-state',
      notModelled: 'overlapping cache misses',
      effort: 'default',
      subjects: isPicked,
      backends: { js: false },
      sites: nearest,
      sweep: () => [inState('modified'), inState('modified', 0), inState('shared'), inState('shared', 0)],
      label,
      views: ['cases'],
      claims: [
        costs(
          {
            id: 'loads-overlap',
            title: 'Loads whose addresses are known overlap: each takes at most half of its latency',
            law: 'a core has several misses in progress at a time',
            notModelled: 'overlapping cache misses',
          },
          [isLoad, 'modified', 0],
          { below: 0.5 },
          [isLoad, 'modified', 1],
        ),
        costs(
          {
            id: 'atomics-do-not-overlap',
            title: 'Atomic additions do not overlap, known addresses or not',
            law: 'atomics block instruction-level parallelism (Schweizer, Besta & Hoefler, PACT 2015, abstract)',
            notModelled: 'overlapping cache misses',
          },
          [isAdd, 'modified', 0],
          { above: 0.8 },
          [isAdd, 'modified', 1],
        ),
      ],
    }),
    sectionFor('operation', {
      id: 'javascript',
      title: 'The same in JavaScript',
      question: 'What does JavaScript add to an operation on a cache line that is near, and to one that is far?',
      law: 'V8 calls atomic operations out of line: some ns, whatever the cache line costs',
      scenario: 'line-state',
      effort: 'default',
      subjects: isPicked,
      sites: nearest,
      sweep: () => [inState('own'), inState('modified')],
      baseline: isBase,
      label,
      views: ['backends'],
      claims: [
        {
          id: 'javascript-fades',
          title: 'On cache lines from another core JavaScript costs at most half as much again as WebAssembly',
          law: 'V8 calls atomic operations out of line: a constant is added, not a factor',
          lacks: lacksSecondCore,
          holds: [
            {
              rows: { subjects: isAdd, params: inState('modified'), backend: 'js' },
              is: { below: 1.5 },
              than: { backend: 'wasm' },
              quantity: COST,
            },
          ],
        },
      ],
    }),
  ],
} satisfies LabSpec;
