import type { Read } from '../read.ts';

/** The kind of container that this process runs in; `null`: none found. */
export function readContainer(read: Read): string | null {
  if (read('/run/.containerenv') !== undefined) return 'podman';
  if (read('/.dockerenv') !== undefined) return 'docker';
  return /kubepods|docker|lxc/.exec(read('/proc/self/cgroup') ?? '')?.[0] ?? null;
}
