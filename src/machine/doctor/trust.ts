import { commandLine } from '../../io/command-line.ts';
import { virtualWarning } from '../environment/warnings.ts';
import { koffiCure } from '../koffi.ts';
import { LAYOUT_FILES } from '../topology/layout.ts';
import { VIRTUAL_DOUBT } from '../topology.ts';
import type { Examination } from './examination.ts';
import { type Check, type Evidence, findings } from './finding.ts';

const HYPERVISOR_SOURCES: Readonly<Record<string, string>> = {
  linux: '/proc/cpuinfo, /sys/class/dmi/id',
  win32: 'the firmware’s vendor and product name',
  darwin: 'sysctl kern.hv_vmm_present',
};

/** Does the program run under a hypervisor? */
export const virtual: Check = (seen) => {
  const make = findings('machine/virtual', 'hypervisor');
  const { hypervisor, topology } = seen;
  const source = HYPERVISOR_SOURCES[seen.platform];
  if (source === undefined || seen.read(LAYOUT_FILES.failure) !== undefined) return make.hidden(seen);
  const evidence = [{ source, value: hypervisor ?? 'none found' }, trustOf(seen)];
  const warning = virtualWarning(hypervisor, topology.trust);
  return warning ? make.note(warning.message, evidence) : make.fine('No hypervisor found.', evidence);
};

/** How reliable the topology is, apart from being virtual. */
export const topologyTrust: Check = (seen) => {
  const make = findings('machine/topology', 'topology');
  const { trust, doubts } = seen.topology;
  const evidence = [trustOf(seen)];
  const failure = seen.read(LAYOUT_FILES.failure);
  if (failure !== undefined) return make.note(doubts[0], evidence, koffiCure(failure));
  if (seen.topology.source === 'sysctl') return make.note(doubts[0], evidence);
  if (trust === 'unknown') return make.hidden(seen);
  const [first] = doubts.filter((doubt) => doubt !== VIRTUAL_DOUBT);
  if (first === undefined) return make.fine('The topology is complete and consistent.', evidence);
  return make.note(`The topology is ${trust === 'contradictory' ? trust : 'incomplete'}: ${first}`, evidence);
};

function trustOf({ topology }: Examination): Evidence {
  return { source: commandLine('topology'), value: `trust ${topology.trust}` };
}
