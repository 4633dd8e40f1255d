/** Linux identifies an Arm core only by numbers. Source of their meanings: util-linux, sys-utils/lscpu-arm.c. */
const IMPLEMENTERS: Readonly<Record<string, string>> = {
  '0x41': 'Arm',
  '0x43': 'Cavium',
  '0x46': 'Fujitsu',
  '0x48': 'HiSilicon',
  '0x4e': 'NVIDIA',
  '0x50': 'APM',
  '0x51': 'Qualcomm',
  '0x61': 'Apple',
  '0x6d': 'Microsoft',
  '0xc0': 'Ampere',
};

/** The cores of servers and common boards, by implementer and part. */
const CORES: Readonly<Record<string, string>> = {
  '0x41 0xd03': 'Cortex-A53',
  '0x41 0xd05': 'Cortex-A55',
  '0x41 0xd08': 'Cortex-A72',
  '0x41 0xd0b': 'Cortex-A76',
  '0x41 0xd0c': 'Neoverse N1',
  '0x41 0xd40': 'Neoverse V1',
  '0x41 0xd49': 'Neoverse N2',
  '0x41 0xd4f': 'Neoverse V2',
  '0x41 0xd84': 'Neoverse V3',
  '0x41 0xd85': 'Cortex-X925',
  '0x41 0xd87': 'Cortex-A725',
  '0x41 0xd8e': 'Neoverse N3',
  '0x43 0x0af': 'ThunderX2',
  '0x46 0x001': 'A64FX',
  '0x48 0xd01': 'Kunpeng 920',
  '0x6d 0xd49': 'Azure Cobalt 100',
  '0xc0 0xac3': '1',
  '0xc0 0xac4': '1a',
};

/** `Arm Neoverse N1`, or `Apple part 0x022 + part 0x023`, from `CPU implementer` and each `CPU part` of /proc/cpuinfo. */
export function armName(implementer: string, parts: readonly string[]): string {
  const cores = [...new Set(parts)].map((part) => CORES[`${implementer} ${part}`] ?? `part ${part}`);
  return `${IMPLEMENTERS[implementer] ?? `Arm implementer ${implementer}`} ${cores.join(' + ')}`;
}
