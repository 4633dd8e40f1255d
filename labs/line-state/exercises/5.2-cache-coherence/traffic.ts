/** What the learner's protocol costs in messages, and what the same accesses cost on this machine. */
import { hasTwoCores, Network, sampledNs, type Table } from 'crosscore/exercise';
import type { Access, Program, Thread } from './core.ts';
import { machine, topologyOf } from './machine.ts';
import { scripted } from './workloads.ts';

/** A message takes 100 ms. */
const WORK_MS = 400;
const SPIN_MS = 100;
const CRITICAL_MS = 10_000;
const INCREMENTS_PER_CORE = 100;
const ACQUISITIONS = 40;

/** Messages per increment, if each core increments the word that `placeOf` gives it. */
export function counterTraffic(cache: Program, cores: number, placeOf: (core: number) => [number, number]): number {
  const workload = Array.from({ length: cores }, (_, core) => {
    const [line, word] = placeOf(core);
    return [scripted(Array(INCREMENTS_PER_CORE).fill({ type: 'add', line, word, value: 1 }), WORK_MS)];
  });
  const network = new Network(machine(cache, 'MESI', workload, false), topologyOf(cores));
  network.run(Number.MAX_VALUE);
  return network.counts.messages / (cores * INCREMENTS_PER_CORE);
}

/** Messages per acquisition of a spin lock. @param poll - `swap` for TAS, `load` for TTAS. */
export function lockTraffic(cache: Program, cores: number, poll: 'swap' | 'load'): number {
  const accessOf = (type: Access['type']): Access => ({ type, line: 0, word: 0, value: type === 'swap' ? 1 : 0 });
  let releases = 0;
  const thread: Thread = (_, last) => {
    if (last?.type === 'store') releases++;
    if (releases >= ACQUISITIONS) return null;
    if (!last || last.type === 'store') return { access: accessOf(poll), afterMs: CRITICAL_MS / 4 };
    if (last.value !== 0) return { access: accessOf(poll), afterMs: SPIN_MS };
    if (last.type === 'load') return { access: accessOf('swap'), afterMs: 0 };
    return { access: accessOf('store'), afterMs: CRITICAL_MS };
  };
  const network = new Network(machine(cache, 'MESI', Array(cores).fill([thread]), false), topologyOf(cores));
  network.run(Number.MAX_VALUE);
  return network.counts.messages / releases;
}

/** The state's number in the scenario, and the accesses of this core and the other that lead there. */
const STATES = [
  { name: 'modified in this cache', state: 0, mine: 'store', theirs: null },
  { name: 'shared by both caches', state: 1, mine: 'load', theirs: 'load' },
  { name: 'modified in the other cache', state: 3, mine: null, theirs: 'store' },
] as const;

function messagesOf(cache: Program, { mine, theirs }: (typeof STATES)[number], type: 'load' | 'add'): number {
  const preparedMs = 10_000;
  const access = (of: Access['type']): Access => ({ type: of, line: 0, word: 0, value: 1 });
  const [first, second] = [mine, theirs].map((before) => scripted(before ? [access(before)] : []));
  const workload = [[first, scripted([access(type)], 4 * preparedMs)], [second]];
  const network = new Network(machine(cache, 'MESI', workload, false), topologyOf(2));
  network.run(preparedMs);
  const before = network.counts.messages;
  network.run(Number.MAX_VALUE);
  return network.counts.messages - before;
}

export const ON_THIS_MACHINE: Table<Program> = {
  title: 'What does one access cost? Your protocol, and a brief run of the scenario of lab:line-state in JavaScript',
  head: ['access, state of the line', 'your messages', 'ns on this machine'],
  isTimed: true,
  async rows({ program }) {
    const rows: string[][] = [];
    for (const type of ['load', 'add'] as const)
      for (const line of STATES) {
        const ns = hasTwoCores() ? await sampledNs(`probes/${type}`, 'line-state', { state: line.state }) : null;
        rows.push([
          `${type}, ${line.name}`,
          String(messagesOf(program, line, type)),
          ns?.toFixed(1) ?? 'needs two cores',
        ]);
      }
    return rows;
  },
};
