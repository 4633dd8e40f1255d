import { readContainer } from '../environment/container.ts';
import { type Check, findings } from './finding.ts';

/** Most fixes change the kernel's settings, which a container cannot. */
export const container: Check = (seen) => {
  const make = findings('machine/container', 'container');
  if (seen.platform !== 'linux') return make.hidden(seen);
  const kind = readContainer(seen.read);
  const evidence = [{ source: '/.dockerenv, /run/.containerenv, /proc/self/cgroup', value: kind ?? 'none found' }];
  if (kind === null) return make.fine('The process does not run in a container.', evidence);
  return make.note(
    `The process runs in a container (${kind}): run fixes that need sudo on the host. The default seccomp profile also blocks setarch; --security-opt seccomp=unconfined allows it.`,
    evidence,
  );
};
