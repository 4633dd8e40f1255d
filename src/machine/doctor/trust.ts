import { commandLine } from '../../io/command-line.ts';
import { VIRTUAL_DOUBT } from '../topology.ts';
import { virtualWarning } from '../warnings.ts';
import type { Examination } from './examination.ts';
import { type Check, type Evidence, findings } from './finding.ts';

/** Does the program run under a hypervisor? */
export const virtual: Check = (seen) => {
  const make = findings('machine/virtual', 'hypervisor');
  if (seen.platform !== 'linux') return make.hidden(seen);
  const { hypervisor, topology } = seen;
  const evidence = [{ source: '/proc/cpuinfo, /sys/class/dmi/id', value: hypervisor ?? 'none found' }, trustOf(seen)];
  const warning = virtualWarning(hypervisor, topology.trust);
  return warning ? make.note(warning.message, evidence) : make.fine('No hypervisor found.', evidence);
};

/** How reliable the topology is, apart from being virtual. */
export const topologyTrust: Check = (seen) => {
  const make = findings('machine/topology', 'topology');
  const { trust, doubts } = seen.topology;
  if (trust === 'unknown') return make.hidden(seen);
  const evidence = [trustOf(seen)];
  const [first] = doubts.filter((doubt) => doubt !== VIRTUAL_DOUBT);
  if (first === undefined) return make.fine('The topology is complete and consistent.', evidence);
  return make.note(`The topology is ${trust === 'contradictory' ? trust : 'incomplete'}: ${first}`, evidence);
};

function trustOf({ topology }: Examination): Evidence {
  return { source: commandLine('topology'), value: `trust ${topology.trust}` };
}
