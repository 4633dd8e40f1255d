/**
 * A machine's topology, its identity in a result file, and conditions that change by the minute. Types only, so that
 * any machine can render another machine's report.
 */

/**
 * How reliable a topology is. `bare`: no hypervisor, all sources present and consistent. `virtual`: as reported by the
 * hypervisor. `partial`: a source is missing, so that level is unknown, not 1. `contradictory`: the list of online
 * CPUs lacks an allowed one, which counts as online, or sets overlap without nesting; the later of two sets of one level
 * is ignored, and so is the less trusted of two overlapping levels; a CPU in two overlapping nodes belongs to the smaller
 * one. `unknown`: where each CPU is, is not known, so no policy can choose among them. macOS still tells how many cores of
 * each kind there are, and how many share a cache.
 */
export type Trust = 'bare' | 'virtual' | 'partial' | 'contradictory' | 'unknown';

/**
 * `sysfs`, `windows`, `sysctl`: this machine, under Linux, Windows or macOS. `case`: a recorded machine. `synthetic`: built
 * from a spec. `os`: `os.cpus()` alone.
 */
export type TopologySource = 'sysfs' | 'windows' | 'sysctl' | 'case' | 'synthetic' | 'os';

/**
 * One logical CPU. Group numbers (`core` … `l3`) are logical: numbered by first appearance among online CPUs, unique
 * machine-wide.
 */
export interface Cpu {
  /** The kernel's number, as used for pinning. */
  readonly id: number;
  readonly online: boolean;
  /** This process may run on it (affinity mask, cpuset). Never true for an offline CPU. */
  readonly allowed: boolean;
  /** Without load balancing, so free of ordinary tasks (`isolcpus=`, or an isolated cpuset partition). */
  readonly isolated: boolean;
  /** -1 if offline. */
  readonly core: number;
  readonly cluster?: number;
  /** Absent if a die is one CPU or the whole package. */
  readonly die?: number;
  readonly package?: number;
  readonly l2?: number;
  readonly l3?: number;
  /** The kernel's number of the smallest NUMA node that holds this CPU. */
  readonly numa?: number;
  /** Index into `Topology.kinds`; absent if all cores are of one kind or kinds are unknown. */
  readonly kind?: number;
  /** 0: first online thread of its core, 1: second … */
  readonly smtRank: number;
}

/** An online CPU's place in the topology, as stored in a result file; the report sorts and draws CPUs by it. */
export type CpuPlace = Omit<Cpu, 'id' | 'online'> & { readonly cpu: number };

/** A NUMA node. Nodes without CPUs (GPU, CXL, HBM) and nodes without memory exist. */
export interface NumaNode {
  /** The kernel's number; numbers may have gaps. */
  readonly id: number;
  /** Online CPUs, ascending. */
  readonly cpus: readonly number[];
  readonly memMB: number | null;
  /** May this process allocate here? */
  readonly memAllowed: boolean;
  /** Relative distances to the nodes of `Topology.numa`, in that order; 10 means local. Empty if unknown. */
  readonly distances: readonly number[];
}

/** A kind of core. `Topology.kinds` is ordered by performance, the weakest first. */
export interface CpuKind {
  /** `P`, `E` and `LP` if the machine has two kinds or names them; otherwise `kind 0`, `kind 1` … */
  readonly name: string;
  readonly cpus: readonly number[];
  readonly maxMHz: number | null;
}

export interface Topology {
  /** All present CPUs, ascending by number. */
  readonly cpus: readonly Cpu[];
  readonly numa: readonly NumaNode[];
  /** Empty if all cores are of one kind or kinds are unknown. */
  readonly kinds: readonly CpuKind[];
  /** CPUs without the scheduler tick (`nohz_full`). */
  readonly nohzFull: readonly number[];
  readonly source: TopologySource;
  readonly trust: Trust;
  /** What is missing or inconsistent, one sentence each. */
  readonly doubts: readonly string[];
}

/** The `machine` object of a result file. It never contains a host name, a user name or a path. */
export interface MachineInfo {
  /** 12 hex digits of a salted hash of the machine's id; `null` if the machine has none. */
  readonly id: string | null;
  /** Given by the user. */
  readonly label: string | null;
  /** Machines with equal profiles can be grouped: architecture, vendor, model, cores, L3, nodes, hypervisor. */
  readonly profile: string;
  readonly cpu: {
    readonly vendor: string | null;
    readonly model: string | null;
    readonly family: number | null;
    readonly modelId: number | null;
    readonly stepping: number | null;
    readonly microcode: string | null;
    readonly baseMHz: number | null;
    readonly maxMHz: number | null;
    readonly cacheLineBytes: number | null;
    /** The kernel's mitigation of each vulnerability that affects this CPU; absent: unknown. */
    readonly vulnerabilities?: Readonly<Record<string, string>> | undefined;
    /** CPU lists are text here and below: `0-3,5`. */
    readonly kinds: readonly { readonly name: string; readonly cpus: string; readonly maxMHz: number | null }[];
  };
  /** Counts cover online CPUs; `null`: unknown. */
  readonly topology: {
    readonly packages: number | null;
    readonly dies: number | null;
    readonly l3Groups: readonly string[];
    /** Size of the largest level-3 cache; `null`: none, or a size is unknown. */
    readonly l3MB: number | null;
    readonly cores: number | null;
    readonly cpus: number;
    /** The most threads per core. */
    readonly smt: number | null;
    readonly numa: readonly { readonly id: number; readonly cpus: string; readonly memMB: number | null }[];
    readonly distances: readonly (readonly number[])[];
    readonly online: string;
    readonly isolated: string;
    readonly nohzFull: string;
    readonly source: TopologySource;
    readonly trust: Trust;
    /** The place of each online CPU, ascending. */
    readonly places: readonly CpuPlace[];
  };
  readonly allowed: {
    readonly cpus: string;
    readonly mems: string;
    /** The limit on this process's CPU time, in CPUs: 1.5 is 150 ms per 100 ms. `null`: no quota. */
    readonly cgroupCpuMax: number | null;
  };
  readonly memory: {
    readonly totalMB: number | null;
    readonly pageSize: number | null;
    /** Transparent huge pages: `always`, `madvise` or `never`. */
    readonly thp: string | null;
    readonly numaBalancing: number | null;
    /** In MT/s, as configured; absent: unknown. */
    readonly speedMTs?: number | undefined;
  };
  readonly os: {
    readonly platform: string;
    readonly release: string;
    readonly distro: string | null;
    /** The hypervisor's name, `unknown` if it gives none; `null`: no hypervisor found. */
    readonly virt: string | null;
    readonly container: string | null;
  };
  readonly runtime: {
    readonly node: string;
    readonly v8: string;
    readonly uv: string;
    /** Node's command-line options, without values that look like paths. */
    readonly execArgv: readonly string[];
    /** Options from NODE_OPTIONS, likewise. */
    readonly flags: Readonly<Record<string, string | true>>;
  };
  /** Versions of the installed libraries that affect measurements. */
  readonly packages: Readonly<Record<string, string>>;
}

/** The machine's condition at one moment. */
export interface Snapshot {
  /** 1-minute load average; `null` if not on Linux. */
  readonly load1: number | null;
  /** Running or ready tasks, including this one; `null` if not on Linux. */
  readonly runnable: number | null;
  /** Current clock of each CPU in MHz, in the order of /proc/cpuinfo; empty if unknown. */
  readonly mhz: readonly number[];
  /** Temperatures in °C, one per thermal zone; empty if unknown. */
  readonly tempC: readonly number[];
  /** Steal time in percent, since the previous snapshot or, for the first one, since boot. */
  readonly stealPct: number | null;
}

/** The `environment` object of a result file: conditions that change by the minute. `null`: unknown. */
export interface Environment {
  /** 12 hex digits of a salted hash of the kernel's random boot id; absent: unknown. */
  readonly bootId?: string | undefined;
  /** One governor, or several joined by `+`. */
  readonly governor: string | null;
  readonly turbo: boolean | null;
  readonly power: 'ac' | 'battery' | null;
  /** Present on a Mac that has this setting. */
  readonly lowPowerMode?: boolean;
  /** Present if Rosetta translates an x86-64 Node.js on Apple silicon. */
  readonly rosetta?: boolean;
  /** Address space layout randomization: 0 off, 1 partial, 2 full. */
  readonly aslr: number | null;
  /** The share of the run's CPUs that other programs used, in percent: the median sample. */
  readonly otherLoadPct?: number | null;
  /** The allowed CPUs whose cores were idle between blocks, if some others were not. */
  readonly freeCpus?: readonly number[];
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly timer: {
    readonly source: 'hrtime';
    /** The smallest nonzero difference between two consecutive clock reads. */
    readonly resolutionNs: number;
    /** The median cost of one clock read. */
    readonly overheadNs: number;
    /** How long a sleep of 10 µs lasts. */
    readonly napNs?: number | null;
    /** The kernel's: `tsc`, `kvm-clock` …; absent: unknown. */
    readonly clockSource?: string | undefined;
  };
  readonly scheduler: { readonly kind: 'slurm' } | null;
}

/** What the scheduler has counted for a thread. `null`: unknown on this system. */
export interface ThreadEvidence {
  /** Time spent ready but waiting for a CPU, in nanoseconds. */
  readonly runDelayNs: number | null;
  /** How often the thread was preempted. */
  readonly involuntarySwitches: number | null;
  /** How often the thread blocked. */
  readonly voluntarySwitches: number | null;
  readonly migrations: number | null;
}

/** How one OS pins the calling thread. */
export interface ThreadAffinity {
  /** `null`, or why the OS refused. */
  readonly set: (cpu: number) => string | null;
  /** Lets the thread run on all these CPUs. Only Linux has it, where new threads inherit the mask. */
  readonly allow?: (cpus: readonly number[]) => boolean;
  /** Returns the function that gives the thread its present CPUs back. */
  readonly save: () => () => void;
  /** `null`, or how the thread's mask or current CPU differs from `cpu`. */
  readonly verify: (cpu: number) => string | null;
  /** The CPU that the thread runs on; `null` if unknown. */
  readonly current: () => number | null;
}

/** A property of the machine that may distort measurements. */
export interface MachineWarning {
  readonly code: string;
  readonly severity: 'info' | 'warn';
  readonly message: string;
  readonly evidence: Readonly<Record<string, unknown>>;
  /** How to remove the cause: a command or a sentence; `null`: no fix. */
  readonly cure: string | null;
}
