/** The table with each machine's times, for the page and the terminal. */
import { duration } from '../../io/quantity.ts';
import { type ColumnValues, type ShownTable, tableFromColumns } from '../../results/values/shown-table.ts';
import { DIFFERS_MARK } from '../shared/tables/speed-table.ts';
import type { Machine } from './collection.ts';
import type { Column } from './columns.ts';
import type { ColumnGroup } from './summary.ts';
import { hasRoundTrips, markedName, ROUND_TRIP_HEAD, roundTripText } from './words.ts';

export interface TimesTable extends ShownTable {
  /** The numbers by which the page sorts the machines, for each column. */
  readonly sortKeys: readonly (readonly (number | null)[])[];
}

interface MachineColumn {
  readonly head: string;
  numberOf(machine: Machine): number | undefined;
  textOf(machine: Machine): string | null;
}

const ROUND_TRIPS: MachineColumn = {
  head: ROUND_TRIP_HEAD,
  numberOf: ({ roundTripsNs }) => roundTripsNs.at(0),
  textOf: roundTripText,
};

const CPUS: MachineColumn = {
  head: 'CPUs',
  numberOf: ({ machine }) => machine.topology.cpus,
  textOf: ({ machine }) => String(machine.topology.cpus),
};

const RUNS: MachineColumn = {
  head: 'runs',
  numberOf: ({ runIds }) => runIds.size,
  textOf: ({ runIds }) => String(runIds.size),
};

export function timesTable({ title, columns }: ColumnGroup, machines: readonly Machine[]): TimesTable {
  const all = [...(hasRoundTrips(machines) ? [ROUND_TRIPS] : []), CPUS, ...columns.map(timeColumn), RUNS];
  const names = machines.map((machine) => ({ name: markedName(machine) }));
  const shown = all.map(({ head, textOf }): ColumnValues => {
    return { head, values: machines.map(textOf).map((text) => (text === null ? null : { text })) };
  });
  const sortKeys = all.map(({ numberOf }) => machines.map((machine) => numberOf(machine) ?? null));
  return { ...tableFromColumns(title, names, shown), sortKeys };
}

function timeColumn(column: Column): MachineColumn {
  return {
    head: column.name,
    numberOf: (machine) => column.times.get(machine),
    textOf: (machine) => timeText(column, machine),
  };
}

export function timeText({ times, withOtherCode }: Column, machine: Machine): string | null {
  const ns = times.get(machine);
  if (ns === undefined) return null;
  return (withOtherCode.includes(machine) ? DIFFERS_MARK : '') + duration(ns);
}
