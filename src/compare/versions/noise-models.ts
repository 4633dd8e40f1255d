/** Runs as noisy machines would record them: statistics are tested on them, as the truth is known. */
import type { Block, Run } from '../../stats/compare-runs.ts';
import type { Random } from '../../stats/random.ts';
import type { EqualSides } from './selfcheck.ts';

/** What a machine adds, as logarithms: 0.1 is about 10 % longer. */
interface Machine {
  /** Called once for each process, with its side (0 or 1). Returns what the process adds to all its trials. */
  readonly process: (side: number) => number;
  /** Called once for each block, from 0. Returns what the machine adds now to a trial and to the control. */
  readonly block: (at: number) => { readonly trial: number; readonly control: number };
  readonly trial: () => number;
}

export interface NoiseModel {
  readonly name: string;
  readonly what: string;
  /** Whether five runs on a side are often too few to find a difference of 10 %. */
  readonly isOpen: boolean;
  readonly start: (random: Random) => Machine;
}

const BLOCKS = 6;
const TRIALS = 2;
const PROCESS_NOISE = 0.02;
const TRIAL_NOISE = 0.05;
const CONTROL_NOISE = 0.05;

export const NOISE_MODELS: readonly NoiseModel[] = [
  { name: 'steady', what: 'trials scatter by 5 %, processes by 2 %', isOpen: false, start: steady },
  {
    name: 'drifting',
    what: 'each run slows down by 10 %, and the machine drifts from run to run',
    isOpen: false,
    start: (random) => {
      const machine = steady(random);
      let drift = 0;
      return {
        ...machine,
        process: (side) => {
          drift += 0.005 * normal(random);
          return drift + machine.process(side);
        },
        block: (at) => ({ trial: (0.1 * at) / BLOCKS, control: 0 }),
      };
    },
  },
  {
    name: 'heavy-tailed',
    what: 'one trial in ten takes up to three times as long',
    isOpen: false,
    start: (random) => {
      const machine = steady(random);
      return {
        ...machine,
        trial: () => machine.trial() + (random.below(10) === 0 ? Math.log(1 + 2 * random.next()) : 0),
      };
    },
  },
  {
    name: 'bimodal',
    what: 'the machine changes between two speeds, which the control shows',
    isOpen: true,
    start: (random) => {
      let isSlow = random.below(2) === 0;
      return {
        ...steady(random),
        block: () => {
          if (random.below(30) === 0) isSlow = !isSlow;
          return isSlow ? { trial: Math.log(2.5), control: Math.log(4) } : { trial: 0, control: 0 };
        },
      };
    },
  },
  {
    name: 'two speeds',
    what: 'each process has one of two speeds, 25 % apart, which no control shows',
    isOpen: true,
    start: (random) => twoSpeeds(random, 1.25),
  },
  {
    name: 'far speeds',
    what: 'the same with speeds that are 60 % apart',
    isOpen: true,
    start: (random) => twoSpeeds(random, 1.6),
  },
  {
    name: 'noisy',
    what: 'processes scatter by 10 %',
    isOpen: true,
    start: (random) => ({ ...steady(random), process: () => 0.1 * normal(random) }),
  },
  {
    name: 'machine drift',
    what: 'between the sides, code and control get faster or slower by a factor of up to 1.5',
    isOpen: true,
    start: (random) => shifting(random, 1),
  },
  {
    name: 'control drift',
    what: 'the same, but only the control changes',
    isOpen: true,
    start: (random) => shifting(random, 0),
  },
];

function twoSpeeds(random: Random, ratio: number): Machine {
  const machine = steady(random);
  return { ...machine, process: (side) => machine.process(side) + random.below(2) * Math.log(ratio) };
}

/**
 * The control changes between the sides, and scatters by 5 % between processes.
 *
 * @param share - how much of the change the code follows.
 */
function shifting(random: Random, share: number): Machine {
  const machine = steady(random);
  const shift = (2 * random.next() - 1) * Math.log(1.5);
  let now = { trial: 0, control: 0 };
  return {
    ...machine,
    process: (side) => {
      now = { trial: side * shift * share, control: side * shift + CONTROL_NOISE * normal(random) };
      return machine.process(side);
    },
    block: () => now,
  };
}

function steady(random: Random): Machine {
  return {
    process: () => PROCESS_NOISE * normal(random),
    block: () => ({ trial: 0, control: 0 }),
    trial: () => TRIAL_NOISE * normal(random),
  };
}

/** Two sides of identical code, recorded one after the other. */
export function recordSides({ start }: NoiseModel, runs: number, random: Random): EqualSides {
  const machine = start(random);
  const record = (side: number): Run => {
    const process = machine.process(side);
    return Array.from({ length: BLOCKS }, (_, at): Block => {
      const now = machine.block(at);
      return {
        values: Array.from({ length: TRIALS }, () => Math.exp(process + now.trial + machine.trial())),
        control: Math.exp(now.control + CONTROL_NOISE * normal(random)),
      };
    });
  };
  const series = (side: number) => Array.from({ length: runs }, () => record(side));
  return [series(0), series(1)];
}

/** The sum of twelve uniform numbers is close enough to a normal deviate. */
function normal(random: Random): number {
  let sum = -6;
  for (let taken = 0; taken < 12; taken++) sum += random.next();
  return sum;
}
