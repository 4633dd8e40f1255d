import type { Read } from '../read.ts';

/** Files of /sys/devices/system/cpu/vulnerabilities in Linux 6.18: a `Read` cannot list folders. */
const NAMES = [
  'gather_data_sampling',
  'ghostwrite',
  'indirect_target_selection',
  'itlb_multihit',
  'l1tf',
  'mds',
  'meltdown',
  'mmio_stale_data',
  'old_microcode',
  'reg_file_data_sampling',
  'retbleed',
  'spec_rstack_overflow',
  'spec_store_bypass',
  'spectre_v1',
  'spectre_v2',
  'srbds',
  'tsa',
  'tsx_async_abort',
  'vmscape',
];

/** The kernel's mitigation of each vulnerability that affects this CPU, by name; `undefined`: unknown. */
export function readVulnerabilities(read: Read): Record<string, string> | undefined {
  const states = NAMES.flatMap((name) => {
    const state = read(`/sys/devices/system/cpu/vulnerabilities/${name}`)?.trim();
    return state ? [[name, state] as const] : [];
  });
  return states.length === 0 ? undefined : Object.fromEntries(states.filter(([, state]) => state !== 'Not affected'));
}
