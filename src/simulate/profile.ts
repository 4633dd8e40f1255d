/** What a simulated machine costs. All times are in nanoseconds. */
import { z } from 'zod';
import { CALIBRATED_PAUSE_NS } from '../kernel/pause-calibration.ts';
import { DISTANCES } from '../machine/distance.ts';

const ns = z.number().min(0).max(1e9);
/** Of a step: virtual time must pass. */
const step = ns.min(0.1);

const transfer = z.strictObject({
  /** A handoff: two CPUs change a line in turn, as cas-one-line of `npm run lab:latency` does. */
  modified: ns,
  /** A load of a line that the other CPU has only read: often a shared cache has it. */
  clean: ns,
});

const speed = z.number().min(0.01).max(1);

const kind = z.strictObject({
  /** A list such as `0-7,16-23`. */
  cpus: z.string(),
  /** `costs` are those of speed 1. */
  speed,
});

const costs = z.strictObject({
  /** A load, or a plain store, of a line that the CPU has; with the private instructions around it. */
  access: step,
  /** An atomic store or update of a line that the CPU owns. */
  atomic: step,
  /** An iteration of a loop that computes without access to shared words. A branch costs a quarter of it. */
  turn: ns,
  /** The spin hint of src/atomics/pause.ts. By default it takes as long as in the labs' WebAssembly. */
  pause: step.default(CALIBRATED_PAUSE_NS),
  /** A read of the clock. */
  clock: step,
  /** Of a line between two CPUs, by distance; one that is left out costs as much as the next one further away. */
  transfer: z.partialRecord(z.enum(DISTANCES), transfer),
  /** A line that no cache has, from memory of the CPU's own node, and of another one. */
  memory: z.strictObject({ near: ns, far: ns }),
  /** How long a line that several CPUs copy at the same time is busy with each. */
  copyEvery: ns,
});

const system = z.strictObject({
  /** How long a thread runs while others wait for its CPU. */
  slice: ns.positive(),
  /** From one thread to the next on the same CPU. */
  contextSwitch: ns,
  /** What a thread does before it sleeps. */
  park: ns,
  /** What waking a thread costs the waker. */
  wake: ns,
  /** From the wake-up until the woken thread runs on an idle CPU. */
  wakeUp: ns,
  /** What a timeout takes longer than asked for. */
  timerSlack: ns,
});

export const machineProfile = z.strictObject({
  /** Tells `calibrate` whether its file has been edited. */
  checksum: z.string().optional(),
  title: z.string().min(1).max(100),
  /** Packages, caches, cores and hardware threads in hwloc's notation: `package:2 core:22 pu:2`. */
  topology: z.string(),
  /** Two kinds of cores; absent: one. CPUs of neither kind do not exist: not every core has as many hardware threads. */
  kinds: z.strictObject({ P: kind, E: kind }).optional(),
  /** How fast each hardware thread of a core computes while the other one runs as well; 1: as fast as alone. */
  smtSpeed: speed.default(1),
  lineBytes: z.union([z.literal(32), z.literal(64), z.literal(128), z.literal(256)]),
  costs,
  /** A round trip between two CPUs while `transfer` was measured: `controlNs` in a result file. */
  roundTrip: ns.positive().optional(),
  system,
  /** Where the figures come from. */
  sources: z.array(z.string()),
});

export type MachineProfile = z.infer<typeof machineProfile>;
export type Transfer = z.infer<typeof transfer>;
export type System = z.infer<typeof system>;
