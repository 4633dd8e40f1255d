/** A consumer reports how long each record has waited in the partition, over a channel that loses samples. */
import { createRandom, ms } from 'crosscore/exercise';
import type { Program } from './log-checks.ts';

const TICK_MS = 10;
const TICKS = 1000;
/** Per tick. In the first tenth of every second, records arrive in a burst. */
const RATE = { calm: 2, burst: 30, consumer: 10, collector: 3 };

/** For each tick, the waiting times of the records that the consumer takes. */
function waitsByTick(program: Program): number[][] {
  const partition = program.createPartition();
  let [sequence, offset] = [0, 0];
  return Array.from({ length: TICKS }, (_, tick) => {
    for (let nth = 0; nth < (tick % 100 < 10 ? RATE.burst : RATE.calm); nth++)
      partition.append({ producer: 'p1', sequence: sequence++, key: 'ann', value: String(tick) });
    const entries = partition.fetch(offset, RATE.consumer);
    offset += entries.length;
    return entries.map(({ value }) => TICK_MS * (tick - Number(value)));
  });
}

export function metricsRows(program: Program): string[][] {
  const random = createRandom(1);
  const ticks = waitsByTick(program);
  const all = ticks.flat();
  const underLoad = ticks.flatMap((waits) => random.shuffled(waits).slice(0, RATE.collector));
  const channels = {
    none: all,
    'at random': random.shuffled(all).slice(0, underLoad.length),
    'under load': underLoad,
  };
  return Object.entries(channels).map(([name, waits]) => {
    const medianMs = waits.toSorted((a, b) => a - b)[waits.length >> 1];
    const meanMs = waits.reduce((sum, waitMs) => sum + waitMs) / waits.length;
    return [name, waits.length.toLocaleString('en'), ms(medianMs), ms(meanMs)];
  });
}
