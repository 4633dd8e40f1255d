/** The ways to map the items, each as a program would write it for speed. */
import { types } from 'node:util';
import { moduleUrl } from '../../../io/paths.mjs';
import { pool } from '../../../library/pool/pool.ts';
import { type Method, piscinaChunk, piscinaOptions, type Variant } from '../protocol.ts';
import { IMPORTER, type List } from './load.ts';
import { allAtOnce, emptyResults, loop } from './loops.ts';
import type { Work } from './probe.ts';

export interface Mapper {
  map(items: List, variant: Variant): List | Promise<List>;
  /** Resolves when each thread has loaded the module. This and `close` are absent if it has no threads. */
  load?(): Promise<unknown>;
  close?(): Promise<void>;
}

export const METHODS: Readonly<Record<Method, (work: Work, threads: number) => Mapper | Promise<Mapper>>> = {
  loop: ({ call, probe }) => ({ map: (items) => loop(call, probe, items, 0) }),

  'promise-all': ({ call, probe }) => ({ map: (items) => allAtOnce(call, items, probe.measuredItems) }),

  copy({ results, probe }) {
    const stored = probe.isNumeric ? Float64Array.from(results as number[]) : [...results];
    return { map: (items) => structuredClone([items, stored])[1] };
  },

  pool({ url, probe: { exportName, isNumeric } }, threads) {
    const workers = pool({ threads });
    const module = workers.module(url);
    return {
      map(items, variant) {
        const chunk = variant.chunk || undefined;
        if (!isNumeric) return module.map(exportName, items, { chunk });
        return module.map(exportName, items, { chunk, into: new Float64Array(items.length) });
      },
      load: () => workers.broadcast(url, IMPORTER, { replay: true }),
      close: () => workers.close({ force: true }),
    };
  },

  async piscina({ url, probe }, threads) {
    const { Piscina } = await import('piscina');
    const workers = new Piscina({
      filename: moduleUrl(new URL('piscina-worker.ts', import.meta.url)).href,
      workerData: { url, probe },
      ...piscinaOptions(threads, probe.isAsync),
    });
    workers.on('error', () => {}); // the tasks are rejected too
    return {
      async map(all, variant) {
        const chunk = piscinaChunk(variant, all.length);
        const results = emptyResults(probe, all.length);
        const tasks: Promise<void>[] = [];
        for (let first = 0; first < all.length; first += chunk) {
          const items = all.slice(first, first + chunk);
          const transferList = types.isTypedArray(items) ? [items.buffer] : [];
          const task = workers.run({ items, first }, { transferList: transferList as never });
          tasks.push(task.then((part) => store(part, results, first)));
        }
        await Promise.all(tasks);
        return results;
      },
      // Each of these tasks goes to a thread without one.
      load: () => Promise.all(Array.from({ length: threads }, () => workers.run({ items: [], first: 0 }))),
      close: () => workers.destroy(),
    };
  },
};

function store(part: List, results: List, first: number): void {
  if (results instanceof Float64Array) results.set(part as Float64Array, first);
  else for (let at = 0; at < part.length; at++) results[first + at] = part[at];
}
