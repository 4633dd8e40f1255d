/** The CPU time that the studied threads use for one operation: the same value in tables and sentences. */
import { typicalValue } from '../../stats/paired-blocks.ts';
import type { Cell, Trial } from '../format/schema.ts';

/** By block; `null` where a trial has none, or the system does not report it. */
export function cpuNsByBlock({ trials }: Cell): Map<number, number[]> | null {
  const blocks = new Map<number, number[]>();
  for (const trial of trials) {
    const value = cpuNsOf(trial);
    if (value === null) return null;
    blocks.set(trial.block, [...(blocks.get(trial.block) ?? []), value]);
  }
  return blocks.size === 0 ? null : blocks;
}

export function typicalCpuNs(cell: Cell): number | null {
  const blocks = cpuNsByBlock(cell);
  return blocks && typicalValue([...blocks.values()]).estimate;
}

function cpuNsOf({ perThread, ops }: Trial): number | null {
  const times = perThread.filter(({ studied }) => studied !== false).map(({ cpuNs }) => cpuNs ?? 0);
  if (ops === 0 || times.length === 0 || times.includes(0)) return null;
  return times.reduce((sum, ns) => sum + ns, 0) / ops;
}
