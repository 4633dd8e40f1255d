/** A task of Piscina: a chunk of items. */
import { move, Piscina } from 'piscina';
import { type Call, exportsOf, type List } from './load.ts';
import { loop } from './loops.ts';
import type { Work } from './probe.ts';

const { url, probe } = Piscina.workerData as Pick<Work, 'url' | 'probe'>;
const call = exportsOf(await import(url))[probe.exportName] as Call;

export default async function mapChunk({ items, first }: { items: List; first: number }): Promise<unknown> {
  const results = await loop(call, probe, items, first);
  return results instanceof Float64Array ? move(results as never) : results;
}
