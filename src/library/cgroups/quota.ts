import { groupFolders, groupMounts, groupOf, type ReadFile } from './control-groups.ts';

/**
 * The cgroup's limit on CPU time, in CPUs: 1.5 means 150 ms per 100 ms. `null`: no limit. Independent of the allowed
 * CPUs: a process may run on four CPUs and have time for 1.5. The tightest limit of the group and its ancestors
 * applies.
 */
export function readQuota(read: ReadFile): number | null {
  const limits = groupMounts(read).flatMap(({ point, type, options }) => {
    const folders = groupFolders(point, groupOf(read, type, 'cpu'));
    if (type === 'cgroup2') return folders.map((folder) => read(`${folder}/cpu.max`)?.trim().split(/\s+/) ?? []);
    if (!options.includes('cpu')) return [];
    return folders.map((folder) => ['quota', 'period'].map((name) => read(`${folder}/cpu.cfs_${name}_us`)));
  });
  // `max`, -1 and missing files mean "no limit".
  const cpus = limits.map(([quotaUs, periodUs]) => Number(quotaUs) / Number(periodUs)).filter((one) => one > 0);
  const least = Math.min(...cpus);
  return Number.isFinite(least) ? least : null;
}
