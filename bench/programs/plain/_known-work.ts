/** Kinds of work whose time is proportional to their steps. `lab` and known-loop.ts both time them. */

export type Work = (steps: number, seed: number) => number;

const numbers = Float64Array.from({ length: 1024 }, (_, at) => Math.sin(at));
const text = Array.from({ length: 1024 }, (_, at) => String.fromCharCode(97 + (at % 26))).join('');
const records: { readonly id: number }[] = Array.from({ length: 16 }, (_, id) => ({ id }));

export const WORK = {
  multiply(steps: number, seed: number): number {
    let state = seed;
    for (let i = 0; i < steps; i++) state = (Math.imul(state, 1664525) + 1) | 0;
    return state;
  },
  floats(steps: number, seed: number): number {
    let sum = seed & 0xff;
    for (let i = 0; i < steps; i++) sum = 0.5 * sum + numbers[i & 1023];
    return (1000 * sum) | 0;
  },
  hash(steps: number, seed: number): number {
    let hash = seed;
    for (let i = 0; i < steps; i++) hash = Math.imul(hash ^ text.charCodeAt(i & 1023), 0x01000193);
    return hash;
  },
  allocate(steps: number, seed: number): number {
    for (let i = 0; i < steps; i++) records[i & 15] = { id: (records[(i + 15) & 15].id + seed) & 0xffff };
    return records[0].id;
  },
} satisfies Record<string, Work>;

/** The steps of each row, as a multiple of the first row's. */
export const FACTORS = { once: 1, same: 1, twice: 2, tenfold: 10 } as const;

/** The environment variables WORK and STEPS choose the work, and the steps of the first row. */
export function chosenWork(): { work: Work; steps: number } {
  return { work: WORK[process.env.WORK as keyof typeof WORK], steps: Number(process.env.STEPS) };
}
