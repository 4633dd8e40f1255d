/** A table's column for each value of a swept parameter. */
import { counted } from '../../io/counted.ts';
import { paramText, paramValue } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { ascending } from '../plan/thread-counts.ts';
import type { Findings } from './findings.ts';
import type { Part } from './overview.ts';
import type { Filter } from './pick.ts';

export function sweptColumns({ record }: Findings, cases: readonly SummaryRow[], axis: string): Part[] {
  const values = valuesOf(cases, axis);
  const textOf = values.length > 1 ? paramValue : paramText;
  return values.map((value) => {
    const [{ cell }] = cases.filter((row) => sweepValue(row.cell, axis) === value);
    const cpus = cpusOf(cell, record);
    const sharesCpus = axis === 'threads' && value > cpus;
    const onCpus = sharesCpus ? ` on ${counted(cpus, 'CPU')}` : '';
    const isBareCount = axis === 'threads' && values.length > 1;
    return {
      ...filterAt(cases, axis, value),
      name: textOf(axis, value) + onCpus,
      ...(isBareCount && { screenHead: paramText(axis, value) + onCpus }),
    };
  });
}

export function valuesOf(cases: readonly SummaryRow[], axis: string): number[] {
  return ascending(cases.flatMap(({ cell }) => sweepValue(cell, axis) ?? []));
}

export function filterAt(cases: readonly SummaryRow[], axis: string, value: number): Filter {
  const isParam = axis !== 'threads' || cases.every(({ cell }) => axis in cell.params);
  return isParam ? { params: { [axis]: value } } : { threads: value };
}
