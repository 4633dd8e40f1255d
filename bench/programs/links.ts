/** `npm run bench:links`: messages per second between two threads, over the links of node programs and by postMessage. */

import { once } from 'node:events';
import { MessageChannel, Worker } from 'node:worker_threads';
import { Arena } from '../../src/arena.ts';
import type { Arguments } from '../../src/cli/terminal/arguments.ts';
import { seedOf } from '../../src/cli/terminal/arguments.ts';
import { runTool } from '../../src/cli/terminal/command.ts';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { table } from '../../src/io/table.ts';
import { usualPin } from '../../src/machine/placement/pin.ts';
import { place } from '../../src/machine/placement.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { initLink, LINK_WORDS } from '../../src/net/workers/link.ts';
import { BELL_WORDS } from '../../src/net/workers/task.ts';
import { createRandom } from '../../src/stats/random.ts';
import { interleave, pairedRatioText, rateText, SEED_FLAG } from './interleave.ts';
import type { End, Port, Rings } from './links/end.ts';

const FLAGS = {
  pin: { type: 'string', what: 'two CPUs such as 0,1, or a policy of the labs (default cores)' },
  seed: SEED_FLAG,
} as const;

/** Messages that are sent at once, before the sender waits for an answer. */
const BATCHES = [1, 1000];

type Wires = readonly [sender: End['wire'], receiver: End['wire']];

/** The others are compared with the first. */
const WIRES: Readonly<Record<string, () => Wires>> = {
  'ring, sleeping': () => rings({ isBatching: false, isSleeping: true }),
  'ring, polling': () => rings({ isBatching: false, isSleeping: false }),
  'ring, JSON batches': () => rings({ isBatching: true, isSleeping: true }),
  'ring, JSON batches, polling': () => rings({ isBatching: true, isSleeping: false }),
  postMessage: () => ports({ isBatching: false, isPolling: false }),
  'postMessage, JSON batches': () => ports({ isBatching: true, isPolling: false }),
  'postMessage, JSON batches, polling': () => ports({ isBatching: true, isPolling: true }),
};

const ROUNDS = 7;

await runTool('bench:links', 'compare the links of node programs with postMessage', {
  usage: '[flags]',
  flags: FLAGS,
  run,
});

async function run(args: Arguments): Promise<number> {
  const machine = readTopology();
  const { cpus } = place(machine, args.text('pin') ?? usualPin(machine), 2);
  const seed = seedOf(args);
  const random = createRandom(seed);
  process.stdout.write(
    `Seed ${seed}. Messages per second, and times as fast as the first row (95 % CI).\n` +
      `Trimmed means of ${ROUNDS} rounds in random order. Node programs use rings with JSON batches.\n`,
  );
  for (const batch of BATCHES) {
    process.stdout.write(`\n${batch} at a time\n`);
    const perSecond = await interleave(Object.values(WIRES), ROUNDS, random, (connect) =>
      measure(connect(), batch, cpus),
    );
    const rows = Object.keys(WIRES).map((name, at) => [
      name,
      rateText(perSecond[at]),
      at === 0 ? '' : pairedRatioText(perSecond[at], perSecond[0]),
    ]);
    process.stdout.write(`${table(rows, { indent: 2, align: ['left', 'right', 'left'] }).join('\n')}\n`);
  }
  return EXIT.done;
}

function rings(form: Pick<Rings, 'isBatching' | 'isSleeping'>): Wires {
  const sizes = [LINK_WORDS, LINK_WORDS, BELL_WORDS, BELL_WORDS];
  const arena = new Arena(sizes);
  const [there, back, bell, otherBell] = sizes.map((size, i) => arena.words(arena.offsets[i], size));
  for (const link of [there, back]) initLink(link);
  return [
    { in: back, out: there, bell, otherBell, ...form },
    { in: there, out: back, bell: otherBell, otherBell: bell, ...form } satisfies Rings,
  ];
}

function ports(form: Omit<Port, 'port'>): Wires {
  const { port1, port2 } = new MessageChannel();
  return [
    { ...form, port: port1 },
    { ...form, port: port2 },
  ];
}

async function measure(wires: Wires, batch: number, cpus: readonly (number | null)[]): Promise<number> {
  const [sender, receiver] = wires.map((wire, nth) => {
    const workerData: End = { cpu: cpus[nth], batch: nth === 0 ? batch : null, wire };
    const transferList = 'bell' in wire ? [] : [wire.port];
    return new Worker(new URL('./links/end.ts', import.meta.url), { workerData, transferList, execArgv: [], env: {} });
  });
  const [perSecond] = (await once(sender, 'message')) as [number];
  await Promise.all([sender.terminate(), receiver.terminate()]);
  return perSecond;
}
