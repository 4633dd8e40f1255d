/** Runs the program of lesson 7 on a simulated machine. */
import { join } from 'node:path';
import { COUNT, SAMPLES } from '../../../labs/lessons/programs/survey.ts';
import { LESSONS } from '../../../src/course/lessons.ts';
import type { Cpu } from '../../../src/machine/types.ts';
import { simulatedCpus } from '../../../src/simulate/cores.ts';
import type { SimulatedMachine } from '../../../src/simulate/machine.ts';
import { ringsOf } from '../../../src/simulate/rings.ts';
import { compileRole } from '../../../src/simulate/role-code.ts';
import { Simulation } from '../../../src/simulate/simulation.ts';
import { mean } from '../../../src/stats/mean.ts';
import { createRandom } from '../../../src/stats/random.ts';

const PATH = join(LESSONS, 'programs/survey.ts');
const TICKET = { at: 0, length: 256 };
const TOTAL = { at: 256, length: 256 };
/** The simulator needs a stop flag, which these threads do not read. */
const STOP = 512;
const SHARED_WORDS = 1024;
const MAX_NS = 1e9;

/** Returns the samples per microsecond of all threads together, with a thread on each CPU. */
export async function surveyThroughput(
  role: 'survey' | 'surveyInUnits',
  machine: SimulatedMachine,
  cpus: readonly Cpu[],
): Promise<number> {
  const { profile } = machine;
  const code = compileRole({ driver: PATH, subject: PATH }, role, [TICKET, TOTAL], 0);
  const threads = cpus.map((_, self) => {
    const at = SHARED_WORDS + self * code.slots;
    return { code, self, cpu: self, slots: { at, length: code.slots }, own: { at, length: 0 } };
  });
  const state = new Int32Array(SHARED_WORDS + cpus.length * code.slots);
  const simulation = new Simulation({
    startsOneByOne: true,
    profile,
    threads,
    state,
    sharedWords: SHARED_WORDS,
    cpus: simulatedCpus(cpus, machine),
    rings: ringsOf(cpus, profile),
    memory: cpus.map(({ numa }) => (numa === 0 ? profile.costs.memory.near : profile.costs.memory.far)),
    random: createRandom(1),
  });
  const times = await simulation.run(MAX_NS, 0, STOP);
  const samples = state[TOTAL.at + COUNT];
  if (samples !== cpus.length * SAMPLES)
    throw new Error(`${role} counted ${samples} samples on ${cpus.length} threads.`);
  return (1000 * samples) / mean(times.map(({ startNs, endNs }) => Number(endNs - startNs)));
}
