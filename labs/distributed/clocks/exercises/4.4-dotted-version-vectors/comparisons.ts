/** The chart and the tables: the learner's store beside plain version vectors, and interval tree clocks. */
import { createRandom, type Exercise, runStage, type Stage, type Table } from 'crosscore/exercise';
import { churn, versionVector } from './churn.ts';
import { intervalTreeClock } from './interval-tree-clock.ts';
import { type Observation, observe } from './siblings.ts';
import type { Store } from './store.ts';
import { clientKeyed, serverKeyed } from './version-vectors.ts';
import { overlapping, REPLICAS } from './workloads.ts';

/** The last replica to be reached, after clients of which each overlaps with the next. */
function after(clients: number, store: Store): Observation {
  return [...observe(store, overlapping(clients, 1, REPLICAS.slice(0, 3)))].at(-1)!;
}

export const chart: NonNullable<Exercise<Store>['chart']> = {
  title: 'How large is the state of one key on three replicas, if only two clients overlap at a time?',
  x: { label: 'clients', values: [4, 8, 16, 32, 64, 128], isLogarithmic: true },
  y: { label: 'characters of JSON', isLogarithmic: true },
  law: { text: 'constant', at: (_, measured) => measured.reduce((sum, { y }) => sum + y, 0) / measured.length },
  measure: ({ program }, clients) => after(clients, program).state.length,
  beside: [
    { label: 'server-keyed', measure: (_, clients) => after(clients, serverKeyed).state.length },
    { label: 'client-keyed', measure: (_, clients) => after(clients, clientKeyed).state.length },
  ],
};

export const tablesOf = (stages: readonly Stage<Store>[]): Table<Store>[] => [
  {
    title: 'Dotted and plain version vectors',
    head: ['', 'yours', 'server-keyed', 'client-keyed'],
    async rows({ program }) {
      const stores: Store[] = [program, serverKeyed, clientKeyed];
      const last = stores.map((store) => after(100, store));
      const rows = [
        ['siblings after 100 clients', ...last.map(({ values }) => String(values.length))],
        ['characters in the context', ...last.map(({ context }) => String(context.length))],
      ];
      for (const stage of stages) {
        const outcomes = await Promise.all(stores.map((store) => runStage(stage, store)));
        rows.push([`stage: ${stage.name}`, ...outcomes.map(({ verdict }) => verdict)]);
      }
      return rows;
    },
  },
  {
    title: 'Characters of JSON in a timestamp, with four workers alive at a time',
    head: ['workers started', 'interval tree clock', 'version vector', 'misordered pairs'],
    rows: () =>
      [10, 30, 100, 300].map((started) => {
        const tree = churn(intervalTreeClock, started, createRandom(1));
        const vector = churn(versionVector, started, createRandom(1));
        const misordered = `${tree.wrong + vector.wrong} of ${tree.pairs + vector.pairs}`;
        return [String(started), tree.characters.toFixed(0), vector.characters.toFixed(0), misordered];
      }),
  },
];
