import type { OverviewSpec } from '../../src/lab/conclude/overview.ts';
import { eachCase } from '../../src/lab/conclude/overview.ts';
import { STATES, type State } from './states.ts';
import { inState } from './takeaways.ts';

/** No program can read the state of a cache line: only its preparation is known. */
const PREPARATIONS: Readonly<Record<State, string>> = {
  own: 'this core wrote it',
  shared: 'both cores read it',
  exclusive: 'the other read it',
  modified: 'the other wrote it',
  memory: 'not used recently',
};

export const overview: OverviewSpec = {
  tables: [
    {
      name: 'State of the cache line',
      section: 'states',
      backend: 'wasm',
      rows: STATES.map((state) => ({ name: `${state}: ${PREPARATIONS[state]}`, params: inState(state) })),
      columns: [
        { name: 'atomic add', subject: 'add' },
        { name: 'load', subject: 'load' },
        { name: 'CAS', subject: 'compare-exchange' },
      ],
    },
    { name: 'By distance', rows: eachCase({ section: 'distances', subject: 'add', params: inState('modified') }) },
  ],
};
