/** What we expect of hardware holds for the latencies that others have measured on real machines. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { readLatencyCsv } from '../../src/results/format/latency-csv.ts';
import { cpusOf } from '../../src/results/values/latency-groups.ts';
import { externalData, NEEDS_DATA } from '../external-data.ts';
import { allConfirmed, outcomesIn } from './expectation.ts';
import { HARDWARE } from './expected-hardware.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

const labs = await findLabs();
const folder = externalData('core-to-core');

const NO_HIDDEN_LEVEL = 'the latencies show no level that the topology lacks';

/** The matrices have no topology. SMT siblings are numbered `adjacent`, or half of all CPUs `apart`. */
const regular =
  (siblings: 'none' | 'adjacent' | 'apart', coresPerL3: number, packages = 1) =>
  (cpu: number, cpus: number) => {
    const cores = siblings === 'none' ? cpus : cpus / 2;
    const core = siblings === 'adjacent' ? cpu >> 1 : cpu % cores;
    const socket = Math.floor((core * packages) / cores);
    return { core, l3: Math.floor(core / coresPerL3), numa: socket, package: socket };
  };
const ONE_SOCKET = { numa: 0, package: 0 };

type PlaceOf = (cpu: number, cpus: number) => { core: number };

const TOPOLOGIES: Record<string, PlaceOf> = {
  'Core i7-6700K': regular('adjacent', 4),
  'Core i9-9900K': regular('adjacent', 8),
  'Core i5-10310U': regular('apart', 4),
  'i7-1165G7': regular('apart', 4),
  // Eight performance cores with SMT, and two clusters of four efficiency cores.
  'Core i9-12900K': (cpu) => {
    const core = cpu < 16 ? cpu >> 1 : cpu - 8;
    return { core, l2: cpu < 16 ? core : 4 + (cpu >> 2), l3: 0, ...ONE_SOCKET };
  },
  'Ryzen 7 2700X': regular('adjacent', 4),
  'Ryzen 7 5700X': regular('apart', 8),
  'Ryzen 7 5800U': regular('adjacent', 8),
  'Ryzen 9 5900X': regular('adjacent', 6),
  'Ryzen 9 5950X': regular('apart', 8),
  'Threadripper 3960X': regular('apart', 3),
  'EPYC 7773X': regular('apart', 8),
  'EPYC 7R13': regular('apart', 8, 2),
  'EPYC 7742': regular('apart', 4, 2),
  'E5-2630 v4': regular('apart', 10, 2),
  'E5-2680 v4': regular('apart', 14, 2),
  'E5-2690 0': regular('apart', 8, 2),
  'E5-2695 v4': regular('apart', 18, 2),
  X5650: regular('apart', 6, 2),
  'Dual Intel(R) Xeon Gold 6242': regular('apart', 16, 2),
  '8275CL': regular('apart', 24, 2),
  '8375C': regular('apart', 32, 2),
  Power7: regular('none', 8, 2),
  'SPARC T4': regular('none', 8, 2),
  'Kunpeng 920': regular('none', 32),
  'Xeon Phi': (cpu) => ({ core: cpu, l2: cpu >> 1, ...ONE_SOCKET }),
  // Two efficiency cores, and two clusters of three performance cores.
  'M1 Pro': (cpu) => ({ core: cpu, l2: Math.floor((cpu + 1) / 3), ...ONE_SOCKET }),
  Graviton2: regular('none', 64),
  Graviton3: regular('none', 64),
};

describe.skipIf(folder === null)(`the matrices of core-to-core-latency (${NEEDS_DATA})`, () => {
  const latency = labs.get('latency')!;
  const invented = recordOf(invent(latency, {}, 'quick'), () => ({ ns: 50 }));

  function outcomesOn(name: string, placeOf: PlaceOf) {
    const file = readdirSync(folder!).find((one) => one.includes(name))!;
    const measured = readLatencyCsv(readFileSync(join(folder!, file)));
    const cpus = cpusOf(measured);
    const places = cpus.map((cpu) => ({
      cpu,
      smtRank: 0,
      allowed: true,
      isolated: false,
      ...placeOf(cpu, cpus.length),
    }));
    const pairs = measured.map(({ cpus, ns }) => ({ cpus: [...cpus] as [number, number], ns: [ns] }));
    const record = {
      ...invented,
      config: { ...invented.config, cpus: cpus.length },
      machine: { ...invented.machine, topology: { ...invented.machine.topology, cpus: cpus.length, places } },
      cells: invented.cells.map((cell) => (cell.pairs ? { ...cell, pairs } : cell)),
    };
    return outcomesIn(record, HARDWARE.latency);
  }

  test.for(Object.entries(TOPOLOGIES))('%s', ([name, placeOf]) => {
    const outcomes = outcomesOn(name, placeOf);
    expect(outcomes[NO_HIDDEN_LEVEL]).toBe('confirmed');
    const growth = outcomes['latency grows with each level of the machine'];
    // A Graviton has one level. In the EPYCs' matrices one socket holds the memory of all pairs, which blurs theirs.
    if (/Graviton|7R13|7742/.test(name)) expect(growth).not.toBe('contradicted');
    else expect(growth).toBe('confirmed');
  });

  test('a hypervisor that hides the core complexes of a Ryzen is found out', () => {
    expect(outcomesOn('Ryzen 9 5950X', regular('apart', 16))[NO_HIDDEN_LEVEL]).toBe('contradicted');
  });
});

/** Nanoseconds of a compare-and-swap by where its line is: McKenney, "Is Parallel Programming Hard", chapter 3. */
// The laptop has one socket.
const PERFBOOK = {
  'Xeon Platinum 8176': { own: 7, sibling: 18, core: 47.5, socket: 148.8 },
  'Xeon X5550': { own: 12.2, sibling: 7, core: 31.2, socket: 92.4 },
  'Core i7-8750H': { own: 6.2, sibling: 16.2, core: 22.2, socket: 0 },
};

describe.for(Object.entries(PERFBOOK))('perfbook’s %s', ([, costs]) => {
  function outcomesFor(
    name: keyof typeof HARDWARE,
    sections: string[],
    extra = (_cell: PlannedCell, _ns: number) => 0,
  ) {
    const whole = labs.get(name)!;
    const lab = { ...whole, sections: whole.sections.filter(({ id }) => sections.includes(id)) };
    const invented = invent(lab, { packages: costs.socket ? 2 : 1, threadsPerCore: 2 });
    const { places = [] } = invented.machine.topology;
    const transfer = ({ placement, params }: PlannedCell) => {
      const [a, b] = placement.cpus.map((cpu) => places.find((place) => place.cpu === cpu));
      if (!a || !b || params.state === 0) return costs.own;
      return a.core === b.core ? costs.sibling : a.package === b.package ? costs.core : costs.socket;
    };
    const record = recordOf(invented, (cell) => ({ ns: transfer(cell) + extra(cell, transfer(cell)) }));
    return outcomesIn(record, HARDWARE[name]);
  }

  test('a transfer costs more than an atomic operation, and less between SMT siblings', () => {
    expect(outcomesFor('latency', ['methods', 'own'])['a handoff takes longer than a local compare-and-swap']).toBe(
      'confirmed',
    );
    expect(outcomesFor('pinning', ['round-trip'])['a round trip is faster on SMT siblings']).toBe('confirmed');
    expect(outcomesFor('numa', ['handover'])['a handoff to another socket is slower']).toBe(
      costs.socket ? 'confirmed' : undefined,
    );
  });

  // David, Guerraoui & Trigonakis (SOSP 2013) found atomics up to 35 % slower than loads. An add is a load and a CAS.
  test('the laws of line states allow for an add that needs two transfers', () => {
    const outcomes = outcomesFor('line-state', ['states'], ({ subject: { spec }, params }, ns) => {
      if (spec.family === 'read') return params.state === 1 ? costs.own - ns : ns / 1.35 - ns;
      return spec.family === 'fetch-and-add' && params.state === 3 ? 2 * ns : 0;
    });
    expect(outcomes).toMatchObject(
      allConfirmed([
        'on a modified line, a compare-and-swap is at least half as fast as a load',
        'an add is slower if another core has a copy',
        'a load is faster from a shared line than from a modified one',
      ]),
    );
  });
});

// The factor is that of nodejs/help issue 5065. The Synch framework pads to 128 bytes on Intel and to 64 on AMD.
test.for([
  [64, 64],
  [64, 128],
  [128, 64],
])('false sharing: lines of %i bytes, and a step at %i', ([cacheLineBytes, step]) => {
  const lab = labs.get('false-sharing')!;
  const { plan, machine } = invent(lab, {}, 'quick');
  const record = recordOf({ plan, machine: { ...machine, cpu: { ...machine.cpu, cacheLineBytes } } }, ({ params }) => ({
    ns: params.strideBytes < step ? 77 : 10,
  }));
  const expectations = HARDWARE['false-sharing'];
  expect(outcomesIn(record, expectations)).toEqual(allConfirmed(Object.keys(expectations)));
  expect(conclude(lab, record, subjects).headline).toContain(`${Math.max(cacheLineBytes, step)} bytes apart`);
});
