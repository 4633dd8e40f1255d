/** The facts of machines and software that may explain a difference. */

import { significant } from '../../../io/quantity.ts';
import { isSimulated } from '../../../results/caveats/model-error.ts';
import { METHOD_FACT, methodOf } from '../../../results/format/method.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { roundTripsText } from '../../../results/text/distance-text.ts';
import { usableCpus } from '../../../results/values/usable-cpus.ts';
import type { LabComparison } from '../schema.ts';
import { recordsOf } from './common-distance.ts';
import type { Side } from './read-sides.ts';

/** `null`: not recorded. */
type Fact = (record: LabResult) => string | number | null | undefined;

export const ROUND_TRIP_FACT = 'Core-to-core round trip';

/** How Linux begins the state of a vulnerability. With `mitigations=off`, most are unmitigated. */
const MITIGATED = /^(?:KVM: )?Mitigation/;
const UNMITIGATED = /^(?:KVM: |Processor )?vulnerable/i;

const FACTS: Readonly<Record<string, Fact>> = {
  Processor: ({ machine }) => machine.cpu.model ?? machine.cpu.vendor,
  'CPU family, model': ({ machine: { cpu } }) => (cpu.modelId === null ? null : `${cpu.family ?? '?'}, ${cpu.modelId}`),
  Stepping: ({ machine }) => machine.cpu.stepping,
  Cores: ({ machine }) => machine.topology.cores,
  CPUs: ({ machine }) => machine.topology.cpus,
  'Hardware threads per core': threadsPerCore,
  'CPUs used': usableCpus,
  'L3 caches': ({ machine }) => /\|L3:([^|]*)/.exec(machine.profile)?.[1], // `2x32M`
  'NUMA nodes': ({ machine }) => machine.topology.numa.length,
  Memory: ({ machine }) => withUnit(machine.memory.totalMB === null ? null : machine.memory.totalMB / 1024, 'GiB'),
  'Memory speed': ({ machine }) => withUnit(machine.memory.speedMTs, 'MT/s'),
  Pinning: ({ cells }) => (cells.some(({ placement }) => placement.pinned) ? 'pinned' : 'not pinned'),
  crosscore: ({ lab }) => [lab.version, lab.commit, lab.dirty && 'changed'].filter(Boolean).join(' '),
};

/** A simulated run records those of the machine that simulated it, which do not matter. */
const HOST_FACTS: Readonly<Record<string, Fact>> = {
  [METHOD_FACT]: methodOf,
  Architecture: ({ machine, environment }) =>
    machine.profile.split('|')[0] + (environment.rosetta ? ' under Rosetta' : ''),
  Hypervisor: ({ machine }) => machine.os.virt ?? 'none',
  System: ({ machine }) => machine.os.distro ?? machine.os.platform,
  Kernel: ({ machine }) => machine.os.release,
  Mitigations: ({ machine }) => vulnerabilitiesIn(machine, MITIGATED),
  'Unmitigated vulnerabilities': ({ machine }) => vulnerabilitiesIn(machine, UNMITIGATED),
  Governor: ({ environment }) => environment.governor,
  Turbo: ({ environment }) => onOrOff(environment.turbo),
  Power: ({ environment }) => environment.power,
  'Low Power Mode': ({ environment }) => onOrOff(environment.lowPowerMode),
  'Clock source': ({ environment }) => environment.timer.clockSource,
  'Node.js': ({ machine }) => machine.runtime.node,
};

/**
 * Those that differ between the sides, and how long a round trip between two CPUs took, whenever it is known: it shows
 * how far apart a host had put them.
 */
export function differingFacts(
  sides: readonly Side[],
  further: Readonly<Record<string, Fact>> = {},
): LabComparison['facts'] {
  const facts = Object.entries({ ...FACTS, ...HOST_FACTS, ...further }).map(([name, fact]) => ({
    name,
    values: sides.map(({ runs }) =>
      joined(runs.map(({ record }) => (name in HOST_FACTS && isSimulated(record) ? null : fact(record)))),
    ),
  }));
  const roundTrips = { name: ROUND_TRIP_FACT, values: sides.map((side) => roundTripsText(recordsOf(side))) };
  return [
    // A warning names the methods.
    ...facts.filter(({ name, values }) => name !== METHOD_FACT && new Set(values).size > 1),
    ...(roundTrips.values.some((value) => value !== null) ? [roundTrips] : []),
  ];
}

/** What may change a time although the code is the same: `Kernel 6.1 → 6.8`. Not the commit, which a trend follows. */
export function changedConditions(before: LabResult, after: LabResult): string[] {
  const version: Fact = ({ lab }) => lab.version;
  const ofHost = isSimulated(before) || isSimulated(after) ? {} : HOST_FACTS;
  return Object.entries({ ...FACTS, crosscore: version, ...ofHost }).flatMap(([name, fact]) => {
    const [old, now] = [before, after].map((record) => joined([fact(record)]));
    return old === null || now === null || old === now ? [] : [`${name} ${old} → ${now}`];
  });
}

/** A hybrid processor has cores with and without SMT. */
function threadsPerCore({ machine: { topology } }: LabResult): string | null {
  if (!topology.cores) return null;
  const mean = topology.cpus / topology.cores;
  return Number.isInteger(mean) ? String(mean) : `${Math.floor(mean)} or ${Math.ceil(mean)}`;
}

function joined(values: readonly ReturnType<Fact>[]): string | null {
  const known = new Set(values.filter((value) => value !== null && value !== undefined).map(String));
  return known.size === 0 ? null : [...known].join('; ');
}

function withUnit(value: number | null | undefined, unit: string): string | null {
  return value === null || value === undefined || Number.isNaN(value) ? null : `${significant(value)} ${unit}`;
}

function onOrOff(isOn: boolean | null | undefined): string | null {
  if (isOn === null || isOn === undefined) return null;
  return isOn ? 'on' : 'off';
}

/** Returns only their names, since the kernel's texts are too long for a table. */
function vulnerabilitiesIn({ cpu }: LabResult['machine'], state: RegExp): string | null {
  if (cpu.vulnerabilities === undefined) return null;
  const names = Object.entries(cpu.vulnerabilities).flatMap(([name, text]) => (state.test(text) ? name : []));
  return names.sort().join(', ') || 'none';
}
