/** Asks Windows about the machine. The declarations follow sysinfoapi.h, winbase.h, processtopologyapi.h and winreg.h. */
import { totalmem } from 'node:os';
import type { Koffi } from '../koffi.ts';
import { formatList } from '../parse-list.ts';
import { LAYOUT_FILES, layoutFiles } from './layout.ts';
import { cpusOfMask, windowsLayout } from './layout-windows.ts';

/** Each call returns `undefined` if it fails. */
export interface WindowsQueries {
  /** `GetLogicalProcessorInformationEx(RelationAll)` */
  readonly processors: () => Buffer | undefined;
  /** `GetProcessAffinityMask`: both masks are of one processor group, or 0 if the process has threads in several. */
  readonly affinity: () => { readonly process: bigint; readonly system: bigint; readonly group: number } | undefined;
  /** A value of the firmware's SMBIOS tables, by its name in the registry. */
  readonly firmware: (name: string) => string | undefined;
}

/**
 * The firmware decides whether this is a virtual machine. CPUID's hypervisor bit cannot: it is also set on a physical
 * machine with Hyper-V, WSL 2 or virtualization-based security.
 */
const FIRMWARE = {
  sys_vendor: 'SystemManufacturer',
  product_name: 'SystemProductName',
  product_version: 'SystemVersion',
};

export function windowsFiles(queries: WindowsQueries): Record<string, string> {
  const files = topologyFiles(queries.processors());
  const masks = queries.affinity();
  // A process that may use its whole group may also move threads to the other groups.
  if (masks && masks.process !== 0n && masks.process !== masks.system)
    files['/proc/self/status'] = `Cpus_allowed_list: ${formatList(cpusOfMask(masks.process, masks.group))}`;
  for (const [file, name] of Object.entries(FIRMWARE))
    files[`/sys/class/dmi/id/${file}`] = queries.firmware(name) ?? '';
  return files;
}

function topologyFiles(answer: Buffer | undefined): Record<string, string> {
  if (answer === undefined) return { [LAYOUT_FILES.failure]: 'GetLogicalProcessorInformationEx failed.' };
  try {
    const layout = windowsLayout(answer);
    const files = layoutFiles(layout);
    // Windows reports only the free memory of a node, so the size is known only if there is one node.
    const [node, other] = layout.nodes.keys();
    if (other === undefined)
      files[`/sys/devices/system/node/node${node}/meminfo`] = `MemTotal: ${Math.round(totalmem() / 1024)} kB`;
    return files;
  } catch (error) {
    return {
      [LAYOUT_FILES.failure]: `GetLogicalProcessorInformationEx gave a malformed answer: ${(error as Error).message}`,
    };
  }
}

const RELATION_ALL = 0xffff;
/** Sign-extended, as in winreg.h. */
const HKEY_LOCAL_MACHINE = 0x8000_0002 | 0;
const BIOS_KEY = 'HARDWARE\\DESCRIPTION\\System\\BIOS';
const RRF_RT_REG_SZ = 2;
const MAX_VALUE_BYTES = 512;

/** @throws Error if koffi cannot find the calls. */
export function loadWindowsQueries(koffi: Koffi): WindowsQueries {
  const kernel32 = koffi.load('kernel32.dll');
  const getProcessors = kernel32.func('int GetLogicalProcessorInformationEx(int, void *, void *)');
  const getProcess = kernel32.func('intptr_t GetCurrentProcess()');
  const getThread = kernel32.func('intptr_t GetCurrentThread()');
  const getMasks = kernel32.func('int GetProcessAffinityMask(intptr_t, void *, void *)');
  const getGroup = kernel32.func('int GetThreadGroupAffinity(intptr_t, void *)');
  const getValue = koffi
    .load('advapi32.dll')
    .func('int32_t RegGetValueW(intptr_t, const char16_t *, const char16_t *, uint32_t, void *, void *, void *)');
  return {
    processors() {
      const length = new Uint32Array(1);
      getProcessors(RELATION_ALL, null, length); // fails, and stores the length that it needs
      const answer = Buffer.alloc(length[0]);
      return getProcessors(RELATION_ALL, answer, length) === 0 ? undefined : answer.subarray(0, length[0]);
    },
    affinity() {
      const [own, system] = [new BigUint64Array(1), new BigUint64Array(1)];
      const ofThread = Buffer.alloc(16); // GROUP_AFFINITY
      if (getMasks(getProcess(), own, system) === 0 || getGroup(getThread(), ofThread) === 0) return undefined;
      return { process: own[0], system: system[0], group: ofThread.readUInt16LE(8) };
    },
    firmware(name) {
      const text = Buffer.alloc(MAX_VALUE_BYTES);
      const status = getValue(
        HKEY_LOCAL_MACHINE,
        BIOS_KEY,
        name,
        RRF_RT_REG_SZ,
        null,
        text,
        Uint32Array.of(text.length),
      );
      return status === 0 ? text.toString('utf16le').split('\0')[0] : undefined;
    },
  };
}
