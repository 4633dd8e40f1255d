import { expect, test } from 'vitest';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { formatList } from '../../src/machine/parse-list.ts';
import { usualPin } from '../../src/machine/placement/pin.ts';
import { place } from '../../src/machine/placement.ts';
import { readFrom } from '../../src/machine/read.ts';
import { type WindowsQueries, windowsFiles } from '../../src/machine/topology/system-windows.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { cache, core, coreModule, die, groups, node, socket, span, split } from './windows-answer.ts';

function machineOf(records: Buffer[], queries: Partial<WindowsQueries> = {}) {
  const usual = { processors: () => Buffer.concat(records), affinity: () => undefined, firmware: () => undefined };
  const read = readFrom(windowsFiles({ ...usual, ...queries }));
  const topology = readTopology(read);
  return {
    topology,
    info: describeMachine(topology, {}, read),
    placed: (policy: string, threads: number) => place(topology, policy, threads).cpus,
    kinds: topology.kinds.map(({ name, cpus }) => `${name} ${formatList(cpus)}`),
  };
}

/** Cores with two threads and an L2 each. */
const smtCores = (cpus: number[], efficiencyClass = 0) =>
  split(cpus, 2).flatMap((own) => [
    core(own, efficiencyClass),
    cache(1, 32, own, { type: 1, line: 32 }),
    cache(1, 48, own, { type: 2 }),
    cache(2, 2048, own),
  ]);

/** Cores with one thread that share an L2. */
const cluster = (cpus: number[], efficiencyClass: number) => [
  ...cpus.map((cpu) => core([cpu], efficiencyClass)),
  cache(2, 2048, cpus),
  coreModule(cpus),
];

const ALL_8 = span(0, 8);
const DESKTOP = [socket(ALL_8), ...smtCores(ALL_8), cache(3, 8192, ALL_8), node(0, ALL_8), groups(1)];

test('a desktop has its cores, caches and node, and is pinned by default', () => {
  const { topology, info, placed } = machineOf(DESKTOP);
  expect(topology).toMatchObject({ source: 'windows', trust: 'bare', doubts: [], kinds: [] });
  expect(info.profile).toMatch(/\|4c8t\|L3:1x8M\|numa:1\|bare$/);
  expect(info.cpu.cacheLineBytes).toBe(64);
  expect(info.topology.numa).toEqual([{ id: 0, cpus: '0-7', memMB: info.memory.totalMB }]);
  expect(placed(usualPin(topology), 5)).toEqual([0, 2, 4, 6, 1]);
  expect(placed('1,0', 2)).toEqual([1, 0]);
});

test('performance cores come first, even if they have the higher numbers', () => {
  const all = span(0, 8);
  const { kinds, placed } = machineOf([
    socket(all),
    ...cluster(span(0, 4), 0),
    ...smtCores(span(4, 4), 1),
    node(0, all),
  ]);
  expect(kinds).toEqual(['E 0-3', 'P 4-7']);
  expect(placed('cores', 4)).toEqual([4, 6, 0, 1]);
});

test.for([
  ['a class of their own', [2, 1, 0]],
  ['the class of the efficiency cores', [1, 0, 0]],
] as const)('low-power cores outside the L3 come last if they have %s', ([, [p, e, lp]]) => {
  const all = span(0, 10);
  const cores = [...smtCores(span(0, 4), p), ...cluster(span(4, 4), e), ...cluster([8, 9], lp)];
  const { topology, kinds, placed } = machineOf([socket(all), ...cores, cache(3, 12_288, ALL_8), node(0, all)]);
  expect(kinds).toEqual(['LP 8-9', 'E 4-7', 'P 0-3']);
  expect(topology.trust).toBe('bare');
  expect(placed('cores', 10)).toEqual([0, 2, 4, 5, 6, 7, 8, 9, 1, 3]);
});

test('four kinds are numbered', () => {
  expect(machineOf(span(0, 4).map((cpu) => core([cpu], 3 - cpu))).kinds).toEqual([
    'kind 0 3',
    'kind 1 2',
    'kind 2 1',
    'kind 3 0',
  ]);
});

/** Two sockets of 96 CPUs in four groups of 48, so that CPU numbers have gaps. */
const SOCKETS = [0, 2].map((group) => [...span(64 * group, 48), ...span(64 * group + 64, 48)]);
const SERVER = SOCKETS.flatMap((cpus, id) => [
  socket(cpus),
  ...split(cpus, 48).map((own) => die(own)),
  ...smtCores(cpus),
  cache(3, 65_536, cpus),
  node(id, cpus),
]);

test('packages, caches and nodes span processor groups', () => {
  const { topology, info, placed } = machineOf([groups(4), ...SERVER]);
  expect(topology.trust).toBe('bare');
  expect(info.topology).toMatchObject({ packages: 2, dies: 4, cores: 96, cpus: 192, l3MB: 64 });
  expect(info.topology.numa).toEqual([
    { id: 0, cpus: '0-47,64-111', memMB: null },
    { id: 1, cpus: '128-175,192-239', memMB: null },
  ]);
  expect(placed('cross-numa', 2)).toEqual([0, 128]);
  expect(placed('cores', 25).at(-1)).toBe(64);
});

test('before build 20348, nodes and caches have one mask and no count; a full group includes bit 63', () => {
  const halves = split(span(0, 128), 64);
  const old = halves.flatMap((cpus, id) => [cache(3, 32_768, cpus, { isOld: true }), node(id, cpus, true)]);
  const { info } = machineOf([socket(halves.flat()), ...smtCores(halves.flat()), ...old]);
  expect(info.topology).toMatchObject({ packages: 1, cpus: 128, l3Groups: ['0-63', '64-127'] });
  expect(info.topology.numa.map(({ cpus }) => cpus)).toEqual(['0-63', '64-127']);
});

test.for([
  ['a part of its group', 0b1100n, 2n ** 48n - 1n, '66-67'],
  ['its whole group', 2n ** 48n - 1n, 2n ** 48n - 1n, '0-47,64-111,128-175,192-239'],
  ['threads in several groups', 0n, 0n, '0-47,64-111,128-175,192-239'],
] as const)('the allowed CPUs of a process with %s', ([, own, system, allowed]) => {
  const { info } = machineOf(SERVER, { affinity: () => ({ process: own, system, group: 1 }) });
  expect(info.allowed.cpus).toBe(allowed);
});

test.for([
  ['Microsoft Corporation', 'Virtual Machine', 'hyperv'],
  ['VMware, Inc.', 'VMware7,1', 'vmware'],
  ['Amazon EC2', 'm7i.large', 'kvm'],
  ['Amazon EC2', 'm5.metal', null],
  ['Microsoft Corporation', 'Surface Laptop 5', null],
] as const)('the firmware of %s %s', ([SystemManufacturer, SystemProductName, virt]) => {
  const values: Record<string, string> = { SystemManufacturer, SystemProductName };
  const { info } = machineOf(DESKTOP, { firmware: (name) => values[name] });
  expect([info.os.virt, info.topology.trust]).toEqual([virt, virt === null ? 'bare' : 'virtual']);
});

test.for([
  ['no answer', undefined, 'GetLogicalProcessorInformationEx failed.'],
  ['no core', groups(1), 'Expected at least one core'],
  ['a record that is cut off', Buffer.concat(DESKTOP).subarray(0, 60), 'Expected a record within 60 bytes'],
  ['a record of size 0', Buffer.alloc(16), 'found one of 0 bytes'],
] as const)('%s leaves the number of CPUs, and the reason', ([, answer, reason]) => {
  const { topology } = machineOf([], { processors: () => answer });
  expect(topology).toMatchObject({ source: 'os', trust: 'unknown', doubts: [expect.stringContaining(reason)] });
  expect(usualPin(topology)).toBe('none');
});
