import { counted } from '../../io/counted.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { cpusOf } from '../values/usable-cpus.ts';

/** Returns `8 threads on 2 CPUs`, or `null` if each thread has a CPU. */
export function oversubscriptionText(cell: Cell, record: LabResult): string | null {
  const cpus = cpusOf(cell, record);
  return cell.threads > cpus ? `${cell.threads} threads on ${counted(cpus, 'CPU')}` : null;
}
