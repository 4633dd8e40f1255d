import { hostname, userInfo } from 'node:os';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { describeRuntime } from '../../src/machine/environment/runtime.ts';
import { readHypervisor } from '../../src/machine/environment/virtual.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { liveRead, readFrom } from '../../src/machine/read.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import { cpuCountText } from '../../src/results/text/cpu-count.ts';
import { sampleRecord } from '../results/sample.ts';
import { type SyntheticMachine, syntheticRead } from './synthetic-machine.ts';

const describeSynthetic = (
  machine: SyntheticMachine,
  change?: (files: Record<string, string>) => void,
  label?: string,
) => {
  const read = syntheticRead(machine, change);
  return describeMachine(readTopology(read, 'synthetic'), label === undefined ? {} : { label }, read);
};

test('an invented machine is described', () => {
  const machine = describeSynthetic(
    { packages: 2, l3PerNode: 2, coresPerL3: 2, threadsPerCore: 2, allowed: '0-3', offline: [15] },
    (files) => {
      files['/proc/cpuinfo'] +=
        'cpu family\t: 6\nmodel\t\t: 85\nmodel name\t: A Processor\nstepping\t: 7\nmicrocode\t: 0x5\n';
      files['/etc/machine-id'] = 'abc\n';
      files['/etc/os-release'] = 'NAME="X"\nPRETTY_NAME="Some Linux 1"\n';
      files['/sys/kernel/mm/transparent_hugepage/enabled'] = 'always [madvise] never\n';
      files['/sys/devices/system/cpu/vulnerabilities/mds'] = 'Not affected\n';
      files['/sys/devices/system/cpu/vulnerabilities/spectre_v2'] = 'Mitigation: Retpolines\n';
      files['/run/udev/data/+dmi:id'] =
        'E:MEMORY_DEVICE_0_SPEED_MTS=3200\nE:MEMORY_DEVICE_0_CONFIGURED_SPEED_MTS=2933\nE:MEMORY_DEVICE_1_SIZE=0\n';
    },
    'lab-03',
  );
  expect(machine.profile).toBe(`${process.arch}|GenuineIntel|6.85.7|8c15t|L3:4x32M|numa:2|bare`);
  expect(machine.label).toBe('lab-03');
  expect(machine.id).toMatch(/^[0-9a-f]{12}$/);
  expect(machine.cpu).toMatchObject({ model: 'A Processor', microcode: '0x5', baseMHz: null, kinds: [] });
  expect(machine.topology).toMatchObject({
    packages: 2,
    dies: 2,
    cores: 8,
    cpus: 15,
    smt: 2,
    online: '0-14',
    isolated: '',
    trust: 'bare',
    l3Groups: ['0-1,8-9', '2-3,10-11', '4-5,12-13', '6-7,14'],
    l3MB: 32,
    distances: [
      [10, 20],
      [20, 10],
    ],
  });
  expect(machine.allowed).toEqual({ cpus: '0-3', mems: '0-1', cgroupCpuMax: null });
  expect(machine.os).toMatchObject({ distro: 'Some Linux 1', virt: null, container: null });
  expect(machine.memory).toMatchObject({ thp: 'madvise', speedMTs: 2933 });
  expect(machine.cpu.vulnerabilities).toEqual({ spectre_v2: 'Mitigation: Retpolines' });
});

test('the id depends on the machine-id alone, is not its bare hash, and is null without one', () => {
  const idOf = (machineId?: string, coresPerL3 = 2) =>
    describeSynthetic({ coresPerL3 }, (files) => {
      if (machineId) files['/etc/machine-id'] = machineId;
    }).id;
  expect(idOf('abc\n')).toBe(idOf('abc', 4));
  expect(idOf('abc')).not.toBe(idOf('abd'));
  expect(idOf('abc')).not.toBe('ba7816bf8f01');
  expect(idOf()).toBeNull();
});

test.each([
  ['96M', 96],
  ['512K', 32],
  ['', null],
])('the largest L3 cache counts, if all sizes are known: 32M and %s', (size, expected) => {
  const machine = describeSynthetic({ l3PerNode: 2 }, (files) => {
    files['/sys/devices/system/cpu/cpu2/cache/index3/size'] = `${size}\n`;
  });
  expect(machine.topology.l3MB).toBe(expected);
});

/** From the environment and the passwd file. A uid may have no entry there, as in many containers. */
function userNames() {
  const names = [process.env.USER ?? '', process.env.LOGNAME ?? ''];
  try {
    return [...names, userInfo().username];
  } catch {
    return names;
  }
}

test('this machine is described without its host name, its user or a path', () => {
  const text = JSON.stringify(describeMachine(readTopology(liveRead)));
  expect(text).not.toContain(resolve('.'));
  expect(text).not.toMatch(/"[^"]*\/(home|root|usr|tmp)\//);
  for (const name of [hostname(), ...userNames()].filter((name) => name.length > 3))
    expect(text).not.toContain(`"${name}"`);
});

test('options that hold paths lose their values', () => {
  const runtime = describeRuntime(
    ['--import', 'file:///home/me/loader.mjs', '--max-old-space-size=512', '--require=/home/me/x.cjs'],
    '--no-warnings --loader ./mine.mjs',
  );
  expect(runtime.execArgv).toEqual(['--import', '--max-old-space-size=512', '--require']);
  expect(runtime.flags).toEqual({ '--no-warnings': true, '--loader': true });
});

test.each([
  ['no flag, no signs', {}, null],
  ['the flag alone', { '/proc/cpuinfo': 'flags\t: hypervisor\n' }, 'unknown'],
  [
    'the flag and the clock of KVM',
    {
      '/proc/cpuinfo': 'flags\t: fpu hypervisor avx\n',
      '/sys/devices/system/clocksource/clocksource0/available_clocksource': 'tsc kvm-clock\n',
    },
    'kvm',
  ],
  [
    'the flag and the firmware',
    { '/proc/cpuinfo': 'flags\t: hypervisor\n', '/sys/class/dmi/id/sys_vendor': 'VMware, Inc.\n' },
    'vmware',
  ],
  ['x86 without the flag', { '/proc/cpuinfo': 'flags\t: fpu\n', '/sys/class/dmi/id/sys_vendor': 'QEMU\n' }, null],
  ['firmware elsewhere', { '/proc/cpuinfo': 'Features\t: fp\n', '/sys/class/dmi/id/sys_vendor': 'QEMU\n' }, 'kvm'],
])('the hypervisor is named: %s', (_, files, expected) => {
  expect(readHypervisor((path) => (files as Record<string, string>)[path])).toBe(expected);
});

test.each([
  ['an Amazon EC2 instance', { sys_vendor: 'Amazon EC2', product_name: 'c7g.xlarge' }, 'kvm'],
  ['an Amazon EC2 instance without a hypervisor', { sys_vendor: 'Amazon EC2', product_name: 'c7g.metal' }, null],
  ['Hyper-V', { sys_vendor: 'Microsoft Corporation', product_version: 'Hyper-V UEFI Release v4.1' }, 'hyperv'],
  ['older Hyper-V', { sys_vendor: 'Microsoft Corporation', product_name: 'Virtual Machine' }, 'hyperv'],
  ['a Microsoft device', { sys_vendor: 'Microsoft Corporation', product_name: 'Surface Pro X' }, null],
  ['Apple Virtualization', { product_name: 'Apple Virtualization Generic Platform' }, 'apple'],
  ['KubeVirt', { sys_vendor: 'KubeVirt', product_name: 'None' }, 'kvm'],
  ['bhyve', { sys_vendor: 'FreeBSD', product_name: 'BHYVE' }, 'bhyve'],
])('on ARM, which has no hypervisor flag, the firmware tells: %s', (_, dmi: Record<string, string>, expected) => {
  const files = Object.entries(dmi).map(([name, text]) => [`/sys/class/dmi/id/${name}`, `${text}\n`]);
  expect(readHypervisor(readFrom({ '/proc/cpuinfo': 'Features\t: fp\n', ...Object.fromEntries(files) }))).toBe(
    expected,
  );
});

test('a device tree of a virtual board is a virtual machine', () => {
  expect(readHypervisor(readFrom({ '/proc/device-tree/compatible': 'linux,dummy-virt\0' }))).toBe('unknown');
  expect(readHypervisor(readFrom({ '/proc/device-tree/compatible': 'raspberrypi,5-model-b\0' }))).toBeNull();
});

const armServer = (part: string) =>
  describeSynthetic({}, (files) => {
    files['/proc/cpuinfo'] = `CPU implementer\t: 0x41\nCPU part\t: ${part}\n`;
  });

test('generations of Arm servers have their own names and profiles', () => {
  const machines = ['0xd0c', '0xd40', '0xfff'].map(armServer);
  expect(machines.map(({ cpu }) => cpu.model)).toEqual(['Arm Neoverse N1', 'Arm Neoverse V1', 'Arm part 0xfff']);
  expect(new Set(machines.map(({ profile }) => profile)).size).toBe(3);
});

test('an Arm server in a file of 0.4.0 is the same machine as today', () => {
  const today = armServer('0xd0c');
  const profile = today.profile.split('|').with(2, '-.-.-').join('|');
  const machine = { ...today, profile, cpu: { ...today.cpu, model: '0xd0c', modelId: null } };
  expect(readResult(JSON.stringify({ ...sampleRecord(), machine })).machine).toEqual(today);
});

test.for([
  ['1', '1 of 4 CPUs'],
  ['0,2-3', '3 of 4 CPUs'],
  ['0-3', '4 CPUs'],
  [null, '4 CPUs'],
])('a heading counts the allowed CPUs %s as %s', ([cpus, text]) => {
  expect(cpuCountText({ allowed: { cpus }, topology: { cpus: 4 } })).toBe(text);
});
