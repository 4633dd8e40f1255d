/** The rules of the protocols that keep the newest version of each key. */
import { isNewer, UNWRITTEN, type Versions } from '../protocols/_versions.ts';
import { firstFor, type Rule } from '../rule.ts';

export interface Disk {
  readonly versions: Versions;
}

export function versionsAdvance(source: string): Rule<object, Disk> {
  return {
    name: 'only a newer version replaces a stored one',
    source,
    watch() {
      const latest = new Map<Disk, Versions>();
      return ({ name, disk }) => {
        for (const [key, before] of latest.get(disk) ?? []) {
          const now = disk.versions.get(key) ?? UNWRITTEN;
          if (isNewer(before, now))
            return `key ${key} of ${name} went back from ${before.value} to ${now.value ?? 'no value'}`;
        }
        latest.set(disk, new Map(disk.versions));
      };
    },
  };
}

export function timestampsAreUnique(source: string): Rule<object, Disk> {
  return {
    name: 'a timestamp has one value',
    source,
    watch() {
      const values = new Map<string, number | null>();
      const checked = new Set<object>();
      return ({ name, disk }) => {
        for (const [key, version] of disk.versions) {
          if (checked.has(version)) continue;
          checked.add(version);
          const first = firstFor(values, `${key} ${version.time} ${version.writer}`, version.value);
          if (first !== version.value)
            return `${name} stores ${version.value} for key ${key} under the timestamp of ${first}`;
        }
      };
    },
  };
}
