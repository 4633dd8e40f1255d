import { fieldOf, type Read } from '../read.ts';

/** Hypervisors, by the vendor, product name or product version in the firmware's tables. */
const FIRMWARE: readonly (readonly [RegExp, string])[] = [
  [/vmware/i, 'vmware'],
  [/innotek|virtualbox/i, 'virtualbox'],
  [/xen/i, 'xen'],
  [/parallels/i, 'parallels'],
  [/hyper-v|microsoft corporation virtual machine/i, 'hyperv'],
  [/apple virtualization/i, 'apple'],
  [/bhyve/i, 'bhyve'],
  [/qemu|kvm|google compute engine|openstack|amazon ec2|kubevirt/i, 'kvm'],
];

/** Amazon's machines without a hypervisor, such as c7g.metal, have the same vendor as its virtual ones. */
const BARE_METAL = /\.metal\b/;

/** The device tree of virtual machines without firmware: QEMU's, Firecracker's and others. */
const VIRTUAL_BOARD = /linux,dummy-virt|qemu,/;

/**
 * The hypervisor's name, `unknown` if it gives none, or `null` if none was found. On x86 the `hypervisor` flag decides.
 * Other architectures have no such flag: there the firmware's tables and the device tree decide, and `null` is weak
 * evidence.
 */
export function readHypervisor(read: Read): string | null {
  const xen = read('/sys/hypervisor/type')?.trim();
  const flags = fieldOf(read('/proc/cpuinfo'), 'flags');
  const tree = read('/proc/device-tree/hypervisor/compatible')?.replaceAll('\0', ' ').trim();
  const firmware = ['sys_vendor', 'product_name', 'product_version']
    .map((name) => read(`/sys/class/dmi/id/${name}`)?.trim())
    .join(' ');
  const named = xen || FIRMWARE.find(([pattern]) => pattern.test(firmware))?.[1];
  const virtual =
    flags === undefined
      ? Boolean(named || tree || VIRTUAL_BOARD.test(read('/proc/device-tree/compatible') ?? '')) &&
        !BARE_METAL.test(firmware)
      : /\bhypervisor\b/.test(flags);
  if (!virtual) return null;
  if (named) return named;
  const clocks = read('/sys/devices/system/clocksource/clocksource0/available_clocksource') ?? '';
  if (clocks.includes('kvm-clock') || tree?.includes('kvm')) return 'kvm';
  if (clocks.includes('hyperv')) return 'hyperv';
  return 'unknown';
}
