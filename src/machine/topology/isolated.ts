import { groupFolders, groupMounts, groupOf } from '../../library/cgroups/control-groups.ts';
import { parseList } from '../parse-list.ts';
import type { Read } from '../read.ts';

/**
 * CPUs without load balancing: those of the boot option isolcpus= and of cpuset partitions of type `isolated`.
 * @throws Error if a list is malformed.
 */
export function readIsolated(read: Read): number[] {
  const groups = groupMounts(read).filter(({ type }) => type === 'cgroup2');
  const texts = groups.flatMap(({ point, type }) => [
    // The root group lists all of them. A container does not see that group, only its own partition.
    read(`${point}/cpuset.cpus.isolated`),
    ...groupFolders(point, groupOf(read, type, 'cpuset'))
      .filter((folder) => read(`${folder}/cpuset.cpus.partition`)?.trim() === 'isolated')
      .map((folder) => read(`${folder}/cpuset.cpus.effective`)),
  ]);
  return [read('/sys/devices/system/cpu/isolated'), ...texts].flatMap((text) => parseList(text ?? ''));
}
