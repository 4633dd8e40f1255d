/** Compares the instruments with what happened in the queue. */
import { type Generated, listed, pass, type Random, type Verdict } from 'crosscore/exercise';
import { exponential, type Instruments, type Visit, visits, watched } from './queue.ts';

/** How long the server takes for an item. */
export const SERVICE_MS = 10;
const PER_S = 1000;
/** |L - λW| as a share of L. */
const CLOSE = 0.05;

const figure = (value: number): string => value?.toLocaleString('en', { maximumSignificantDigits: 3 }) ?? String(value);
/** For two numbers that may differ only a little. */
const precise = (value: number): string =>
  value?.toLocaleString('en', { maximumSignificantDigits: 7 }) ?? String(value);
const isNear = (found: number, truth: number): boolean => Math.abs(found - truth) <= 1e-6 * truth;

interface Scene {
  readonly served: readonly Visit[];
  readonly endMs: number;
}

/**
 * One item has left by the end, and others may still be there. With up to 5 items the times are round, otherwise
 * fractional. With more than 8, everything happens within a millisecond. With more than 2, some arrive together, or at 0 ms.
 */
function scene(items: number, random: Random): Scene {
  const unitMs = items <= 8 ? 1 : 0.01;
  const upTo = (most: number) => () =>
    items <= 5 ? 10 * (1 + random.below(most)) : unitMs * (0.1 + most * random.next());
  const betweenMs = (): number => (items > 2 && random.below(4) === 0 ? 0 : upTo(4)());
  const served = visits({ betweenMs, serviceMs: upTo(5), items });
  return { served, endMs: Math.max(served[0].leftMs, served[items - 1].arrivedMs) + upTo(5)() };
}

/** Each depth, and how long it lasted. */
function depths({ served, endMs }: Scene): [depth: number, lastedMs: number][] {
  const times = served.flatMap(({ arrivedMs, leftMs }) => [arrivedMs, leftMs]).filter((ms) => ms < endMs);
  const changes = [...new Set([0, ...times, endMs])].sort((a, b) => a - b);
  return changes
    .slice(1)
    .map((ms, nth) => [
      served.filter(({ arrivedMs, leftMs }) => arrivedMs < ms && leftMs >= ms).length,
      ms - changes[nth],
    ]);
}

const CHANGED = 'It is right only if it is called once: reading must not change what the gauge reports later.';

export function wrongDepth(program: Instruments, { size, random }: Generated): Verdict {
  const { served, endMs } = scene(size, random);
  const found = program.meanDepth(watched(program, served, endMs), endMs);
  const lasted = depths({ served, endMs });
  const truth = lasted.reduce((sum, [depth, ms]) => sum + depth * ms, 0) / endMs;
  if (isNear(found, truth)) {
    const often = watched(program, served, endMs, (gauge, nowMs) => nowMs > 0 && program.meanDepth(gauge, nowMs));
    const again = [1, 2].map(() => program.meanDepth(often, endMs)).find((depth) => !isNear(depth, truth));
    return again === undefined
      ? null
      : `The mean depth is ${precise(truth)}, but meanDepth returns ${precise(again)}. ${CHANGED}`;
  }
  const texts = lasted.map(([depth, ms]) => `${depth} for ${figure(ms)} ms`);
  const [depth, ms] = lasted[lasted.length - 1];
  const reason = isNear(found, truth - (depth * ms) / endMs) ? `, without the last ${figure(ms)} ms` : '';
  return `The depth was ${listed(texts)}. Its mean is ${precise(truth)}, but meanDepth returns ${precise(found)}${reason}.`;
}

export function wrongTime(program: Instruments, { size, random }: Generated): Verdict {
  const { served, endMs } = scene(size, random);
  const once = watched(program, served, endMs);
  const often = watched(
    program,
    served,
    endMs,
    (gauge, nowMs) => nowMs >= served[0].leftMs && program.meanTimeMs(gauge),
  );
  const times = served.filter(({ leftMs }) => leftMs <= endMs).map(({ arrivedMs, leftMs }) => leftMs - arrivedMs);
  const truth = times.reduce((sum, ms) => sum + ms, 0) / times.length;
  const others = size === times.length ? '' : ` ${size - times.length} more had not left yet.`;
  for (const gauge of [once, often]) {
    const remark = gauge === often ? ` ${CHANGED}` : '';
    const found = program.meanTimeMs(gauge);
    if (!isNear(found, truth))
      return `Items have left after ${listed(times.map(figure))} ms.${others} Their mean time is ${precise(truth)} ms, but meanTimeMs returns ${precise(found)}.${remark}`;
  }
}

/** A server that is busy 80 % of the time. */
export function judgeLaw(program: Instruments): Verdict {
  const items = 20_000;
  const served = visits({
    betweenMs: exponential(SERVICE_MS / 0.8, 1),
    serviceMs: exponential(SERVICE_MS, 2),
    items,
  });
  const endMs = served[items - 1].arrivedMs;
  const gauge = watched(program, served, endMs);
  const depth = program.meanDepth(gauge, endMs);
  const timeS = program.meanTimeMs(gauge) / PER_S;
  const arrivingPerS = (items * PER_S) / endMs;
  const predicted = arrivingPerS * timeS;
  if (!(Math.abs(depth - predicted) < CLOSE * depth))
    return `${figure(arrivingPerS)} items per s arrived, and stayed for ${figure(timeS)} s. That makes ${figure(predicted)} items in the queue, but meanDepth returns ${figure(depth)}.`;
  return pass({ 'mean depth': depth, 'arrivals per s × mean time in s': predicted });
}

/** What slotsFor is asked first. */
const LIMITS = [
  { arrivingPerS: 200, servedPerS: 100, mostMs: 500 },
  { arrivingPerS: 50, servedPerS: 100, mostMs: 200 },
  { arrivingPerS: 80, servedPerS: 40, mostMs: 190 },
];

function wrongSlots(program: Instruments, random: Random): string | null {
  const generated = Array.from({ length: 400 }, (_, nth) => {
    // Whole numbers first. Products of quarters have no rounding error either.
    const unit = nth < 200 ? 1 : 0.25;
    const upTo = (most: number): number => unit * (1 + random.below(most / unit));
    const servedPerS = upTo(10 ** (1 + random.below(4)));
    return { arrivingPerS: upTo(3 * servedPerS), servedPerS, mostMs: upTo(5000) };
  });
  // If the limit is a whole number of service times, correct formulas can differ by a rounding error.
  const clear = generated.filter(
    ({ servedPerS, mostMs }) => servedPerS * mostMs > PER_S && (servedPerS * mostMs) % PER_S > 0,
  );
  for (const { arrivingPerS, servedPerS, mostMs } of [...LIMITS, ...clear]) {
    const slots = program.slotsFor(arrivingPerS, servedPerS, mostMs);
    const call = `slotsFor(${arrivingPerS}, ${servedPerS}, ${mostMs}) returns ${slots}`;
    if (!Number.isSafeInteger(slots) || slots < 1) return `${call}: expected a whole number of slots, 1 or more.`;
    const serviceMs = PER_S / servedPerS;
    const most = Math.floor(mostMs / serviceMs);
    if (slots > most)
      return `${call}. When that many items are in the queue, the last one stays for ${precise(slots * serviceMs)} ms, and the limit is ${mostMs}.`;
    if (slots < most)
      return `${call}. If ${most} items arrive at once, the queue rejects ${most - slots}, although the last would have left after ${precise(most * serviceMs)} ms.`;
  }
  return null;
}

/** Twice as many items arrive as can be served. */
export function judgeOverload(program: Instruments, { random }: Generated): Verdict {
  const wrong = wrongSlots(program, random);
  if (wrong) return wrong;
  const costs = [10, 1000].flatMap((slots) => {
    const items = 100_000;
    const served = visits({
      betweenMs: exponential(SERVICE_MS / 2, 1),
      serviceMs: exponential(SERVICE_MS, 2),
      items,
      slots,
    });
    const endMs = served[served.length - 1].leftMs;
    const gauge = watched(program, served, endMs);
    const queue = `${slots.toLocaleString('en')} slots`;
    return [
      [`served per s, ${queue}`, (served.length * PER_S) / endMs],
      [`ms in the queue, ${queue}`, program.meanTimeMs(gauge)],
    ];
  });
  return pass(Object.fromEntries(costs));
}

/** How long an item stays in a queue whose server is busy for this share of the time. */
export function timeAt(program: Instruments, utilisation: number, isRandom: boolean): number {
  const items = 200_000;
  const draw = isRandom ? exponential : (meanMs: number) => () => meanMs;
  const served = visits({ betweenMs: draw(SERVICE_MS / utilisation, 1), serviceMs: draw(SERVICE_MS, 2), items });
  return program.meanTimeMs(watched(program, served, served[items - 1].leftMs));
}
