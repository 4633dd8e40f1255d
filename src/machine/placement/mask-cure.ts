import { formatList } from '../parse-list.ts';
import { liveRead, type Read } from '../read.ts';
import { type Environment, reachableCpus } from '../topology/reachable.ts';
import type { Topology } from '../types.ts';

/**
 * Says how this process can get one of some CPUs that are outside its affinity mask, as those of `isolcpus` are.
 *
 * @param otherwise - the cure if it cannot get them, without a full stop.
 */
export function maskCure(
  topology: Topology,
  wanted: readonly number[],
  otherwise: string,
  read: Read = liveRead,
  env: Environment = process.env,
): string {
  if (topology.source !== 'sysfs' || wanted.length === 0) return `${otherwise}.`;
  const reachable = reachableCpus(topology, read, env);
  return wanted.some((cpu) => reachable.includes(cpu))
    ? `widen the inherited affinity mask by putting "taskset -c ${formatList(reachable)}" before your command, or ${otherwise}.`
    : `ask for more CPUs where the container, cgroup or batch job is set up, or ${otherwise}.`;
}
