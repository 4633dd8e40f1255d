/** `node _main.js GROUP [PROGRAM]` prints JSON: the costs of the program, or else the names of the group's programs. */
import { readFileSync } from 'node:fs';
import type { Programs } from './_timing.ts';

export interface Costs {
  readonly timeNs: number;
  readonly peakKib: number;
}

const [group, name] = process.argv.slice(2);
const { programs }: { programs: Programs } = await import(new URL(`${group}.js`, import.meta.url).href);
const output = name === undefined ? Object.keys(programs) : await costsOf(programs[name]);
// The exit also ends the program's threads. Right after large allocations it can deadlock, as in nodejs/node#54918.
process.stdout.write(JSON.stringify(output), () => setTimeout(() => process.exit(), 50));

async function costsOf(program: () => Promise<number>): Promise<Costs> {
  const timeNs = await program();
  return { timeNs, peakKib: peakKib() };
}

/** On Linux, `maxRSS` starts at the size of the parent process. */
function peakKib(): number {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS;
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'latin1'))![1]);
}
