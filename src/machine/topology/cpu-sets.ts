import { formatList, parseList } from '../parse-list.ts';
import { nameCpus } from '../placement/name-cpus.ts';
import type { Read } from '../read.ts';
import { readAllowed } from './allowed.ts';
import { orDoubt } from './doubts.ts';
import { readIsolated } from './isolated.ts';

/** The sets of CPUs, each ascending. */
export interface CpuSets {
  readonly present: number[];
  readonly online: number[];
  readonly allowed: number[];
  readonly isolated: number[];
  readonly nohzFull: number[];
  /** Memory nodes that may be used; `undefined`: all. */
  readonly mems: number[] | undefined;
}

const CPUS = '/sys/devices/system/cpu';

/** If no file lists the CPUs, their folders are probed; CPU numbers may have gaps up to this size. */
const PROBE_HOLE = 1_024;

/**
 * Reads the sets of CPUs; `allowed` and `isolated` hold online CPUs only. `offline` is never read: POWER7 lists CPUs
 * there that do not exist. A file that cannot be parsed adds a doubt. An allowed CPU that the list of online CPUs lacks
 * counts as online unless its own file denies it, and is appended to `conflicts`: lxcfs makes up that list in LXD
 * containers, while the allowed CPUs come from the kernel.
 */
export function readCpuSets(read: Read, doubts: string[], conflicts: string[]): CpuSets {
  const list = (name: string): number[] | undefined => {
    const text = read(`${CPUS}/${name}`);
    return text === undefined ? undefined : orDoubt(() => parseList(text), `${name} CPUs`, doubts);
  };
  const isOff = (cpu: number) => read(`${CPUS}/cpu${cpu}/online`)?.trim() === '0';
  const told = list('online');
  if (told?.length === 0) doubts.push('The list of online CPUs is empty; probing the CPU folders instead.');
  const known = told?.length ? told : probe(read);
  const listed = told?.length ? told : known.filter((cpu) => !isOff(cpu));
  const present = list('present') ?? known;
  const permitted = orDoubt(() => readAllowed(read), 'allowed CPUs', doubts);
  const unlisted = unlistedCpus(permitted?.cpus ?? [], listed, present).filter((cpu) => !isOff(cpu));
  if (unlisted.length > 0)
    conflicts.push(
      `The list of online CPUs (${formatList(listed)}) lacks ${nameCpus(unlisted)}, which this process may use.`,
    );
  const online = union(listed, unlisted);
  const onlineSet = new Set(online);
  const within = (cpus: number[] | undefined, otherwise: number[]) =>
    cpus?.filter((cpu) => onlineSet.has(cpu)) ?? otherwise;
  const allowed = within(permitted?.cpus, online);
  if (allowed.length === 0 && online.length > 0)
    doubts.push(`None of the allowed CPUs (${formatList(permitted?.cpus ?? [])}) is online.`);
  return {
    present: union(present, online),
    online,
    allowed,
    isolated: within(
      orDoubt(() => readIsolated(read), 'isolated CPUs', doubts),
      [],
    ),
    nohzFull: within(list('nohz_full'), []),
    mems: permitted?.mems,
  };
}

/** Allowed CPUs that exist but are not in the list of online ones. */
function unlistedCpus(allowed: readonly number[], online: readonly number[], present: readonly number[]): number[] {
  if (online.length === 0) return []; // a system without these files
  const others = allowed.filter((cpu) => !online.includes(cpu));
  // The kernel may allow numbers that no CPU has, but at least one allowed CPU exists.
  return others.length === allowed.length ? others : others.filter((cpu) => present.includes(cpu));
}

function union(a: readonly number[], b: readonly number[]): number[] {
  return [...new Set([...a, ...b])].sort((x, y) => x - y);
}

function probe(read: Read): number[] {
  const found: number[] = [];
  for (let cpu = 0; cpu <= (found.at(-1) ?? 0) + PROBE_HOLE; cpu++) {
    const names = ['online', 'topology/core_id', 'topology/thread_siblings', 'topology/core_cpus'];
    if (names.some((name) => read(`${CPUS}/cpu${cpu}/${name}`) !== undefined)) found.push(cpu);
  }
  return found;
}
