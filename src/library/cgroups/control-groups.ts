/** Returns the text of a file below /proc or /sys, or `undefined` if it is missing or unreadable. */
export type ReadFile = (path: string) => string | undefined;

/** A mounted cgroup hierarchy, or a cpuset file system. */
export interface GroupMount {
  readonly point: string;
  readonly type: 'cgroup' | 'cgroup2' | 'cpuset';
  readonly options: readonly string[];
}

/** Cgroup mounts in the order of /proc/mounts; the usual places if that file is missing. */
export function groupMounts(read: ReadFile): GroupMount[] {
  const mounts = read('/proc/mounts');
  if (mounts === undefined) {
    return [
      { point: '/sys/fs/cgroup', type: 'cgroup2', options: [] },
      { point: '/sys/fs/cgroup/cpu', type: 'cgroup', options: ['cpu'] },
    ];
  }
  return mounts.split('\n').flatMap((line): GroupMount[] => {
    const [, point, type, options = ''] = line.split(' ');
    if (type !== 'cgroup' && type !== 'cgroup2' && type !== 'cpuset') return [];
    // /proc/mounts writes a space in a path as \040, and so on.
    const path = point.replaceAll(/\\([0-7]{3})/g, (_, octal) => String.fromCharCode(Number.parseInt(octal, 8)));
    return [{ point: path, type, options: options.split(',') }];
  });
}

/** The process's group in a hierarchy of this type (for version 1, the one with `controller`); the root if unknown. */
export function groupOf(read: ReadFile, type: GroupMount['type'], controller: string): string {
  const lines = (read('/proc/self/cgroup') ?? '').split('\n').map((line) => line.split(':'));
  const line = lines.find(([, names]) => (type === 'cgroup2' ? names === '' : names?.split(',').includes(controller)));
  return line?.slice(2).join(':').trim() ?? '/';
}

/** The group's folder under a mount point, then its ancestors up to the mount point itself. */
export function groupFolders(point: string, group: string): string[] {
  const parts = group.split('/').filter((part) => part !== '');
  return Array.from({ length: parts.length + 1 }, (_, up) => [point, ...parts.slice(0, parts.length - up)].join('/'));
}
