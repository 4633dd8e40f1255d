/** How often a replicated partition loses records, and how many. Each simulated day starts with all replicas intact. */
import { createRandom, type Random } from 'crosscore/exercise';
import type { Program } from './log-checks.ts';

const DAYS = 1_000_000;
/** Chances per day, far higher than real ones. A mistaken delete reaches every replica. */
const CHANCE = { disk: 0.05, rack: 0.01, delete: 0.001 };
/** The partition keeps nine earlier days. */
const [OLD_RECORDS, RECORDS_PER_DAY] = [90, 10];

interface Design {
  readonly name: string;
  /** The number of replicas in each rack. */
  readonly racks: readonly number[];
  readonly hasBackup?: boolean;
}

const DESIGNS: readonly Design[] = [
  { name: '1 replica', racks: [1] },
  { name: '3 replicas in 1 rack', racks: [3] },
  { name: '3 replicas in 3 racks', racks: [1, 1, 1] },
  { name: '3 racks, nightly backup', racks: [1, 1, 1], hasBackup: true },
];

function losesAllReplicas({ racks }: Design, random: Random): boolean {
  const happens = (chance: number): boolean => random.next() < chance;
  const disksFail = (count: number): boolean => count === 0 || (happens(CHANCE.disk) && disksFail(count - 1));
  return happens(CHANCE.delete) || racks.every((replicas) => happens(CHANCE.rack) || disksFail(replicas));
}

/** The partition is destroyed at a random time of the day, and a new one is filled from last night's backup, if any. */
function recordsLost(program: Program, { hasBackup }: Design, random: Random): number {
  const [original, restored] = [program.createPartition(), program.createPartition()];
  const length = OLD_RECORDS + random.below(RECORDS_PER_DAY + 1);
  for (let sequence = 0; sequence < length; sequence++)
    original.append({ producer: 'p1', sequence, key: 'ann', value: 'v' });
  const backup = hasBackup ? original.fetch(0, OLD_RECORDS) : [];
  for (const { offset, ...record } of backup) restored.append(record);
  return length - restored.fetch(0, length).length;
}

export function durabilityRows(program: Program): string[][] {
  return DESIGNS.map((design) => {
    const [days, times] = [createRandom(1), createRandom(2)];
    let losses = 0;
    for (let day = 0; day < DAYS; day++) if (losesAllReplicas(design, days)) losses++;
    const sizes = Array.from({ length: 100 }, () => recordsLost(program, design, times));
    const meanSize = sizes.reduce((sum, size) => sum + size) / sizes.length;
    const independent = DAYS * (1 - (1 - CHANCE.disk) * (1 - CHANCE.rack)) ** design.racks.reduce((sum, n) => sum + n);
    return [design.name, ...[independent, losses, meanSize].map((count) => Math.round(count).toLocaleString('en'))];
  });
}
