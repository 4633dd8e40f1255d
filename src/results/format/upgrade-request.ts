/** Files before `lab-result` 1.4 store only their command line. This module infers their request. */

import { usualPin } from '../../machine/placement/pin.ts';
import type { Topology } from '../../machine/types.ts';
import { tickMsOf } from '../caveats/coarse-timer.ts';
import { isSimulated } from '../caveats/model-error.ts';
import type { RunFields } from './schema.ts';

const NARROWING_FLAGS = ['--quick', '--threads', '--subjects', '--backend', '--section', '--budget'];

export function upgradeRequest(run: RunFields): RunFields {
  if (run.request !== undefined) return run;
  const { command, config, environment, machine } = run;
  // The preset without other flags has the cases of most narrower runs, whatever those flags meant at the time.
  const choice = {
    effort: config.effort,
    subjects: null,
    backends: isSimulated(run) ? ['wasm'] : ['js', 'wasm'],
    isSimulated: isSimulated(run),
    threads: null,
    pin: usualPin({ trust: machine.topology.trust as Topology['trust'] }),
    capacitySlots: 1024,
    l3MB: machine.topology.l3MB ?? null,
    tickMs: tickMsOf(environment.timer.napNs),
    cpuQuota: machine.allowed.cgroupCpuMax,
  };
  const simulated = /--machine (?:'([^']*)'|"([^"]*)"|(\S+))/.exec(command)?.slice(1).find(Boolean);
  const inferred = { narrowingFlags: NARROWING_FLAGS.filter((flag) => command.includes(` ${flag}`)) };
  return { ...run, request: { choice, ...(simulated && { machine: simulated }), workloadHashes: {}, inferred } };
}
