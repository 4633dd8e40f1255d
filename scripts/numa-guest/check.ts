/** The default job, which runs in the guest: checks pinning, mbind, and where the labs place memory and threads. */

import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, rmSync } from 'node:fs';
import { FLAGS, readRequest } from '../../src/cli/lab/request.ts';
import { saveTrials } from '../../src/cli/lab/save.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { findLab } from '../../src/lab/find.ts';
import { measureLab, planLab } from '../../src/lab/measure/measure.ts';
import { team } from '../../src/library/index.ts';
import { pinThisThread } from '../../src/machine/affinity.ts';
import { allocate, type PlacedMemory } from '../../src/machine/memory.ts';
import { parseList } from '../../src/machine/parse-list.ts';
import { readTopology } from '../../src/machine/topology.ts';
import * as machine from '../../src/machine.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';

const REGION_BYTES = 2 ** 20;
const PAGE_BYTES = 4096;
const OUT = 'reports/check';

const topology = readTopology();
const memoryNodes = topology.numa.filter(({ memMB }) => memMB !== 0).map(({ id }) => id);
/** Keeps the regions mapped while /proc is read. */
const regions: PlacedMemory[] = [];

report(
  topology.cpus.length === 8 && topology.numa.length > 1,
  `${topology.cpus.length} CPUs, ${topology.numa.length} nodes`,
);
await checkBinding();
await checkTeam();
checkLab();
await checkObjects('ringbuf', '--section one-at-a-time --subjects ring');
await checkObjects('locks', '--section choosing --subjects mutex --threads 2');
await checkDistances();
checkPinning(); // last, because threads and child processes inherit the affinity

function report(passed: boolean, what: string): void {
  console.log(`${passed ? 'ok    ' : 'FAILED'} ${what}`);
  if (!passed) process.exitCode = 1;
}

/** Compares with /proc/self/numa_maps, which `allocate` does not read. */
async function checkBinding(): Promise<void> {
  for (const node of memoryNodes) {
    const region = await allocate(REGION_BYTES, { node });
    regions.push(region);
    const pattern = new RegExp(` bind:${node} .* N${node}=${REGION_BYTES / PAGE_BYTES} `);
    const isThere = pattern.test(readFileSync('/proc/self/numa_maps', 'utf8'));
    report(region.method === 'mbind' && region.verified && isThere, `mbind to node ${node} ${region.reason ?? ''}`);
  }
}

/** The threads report their own masks, and /proc/self/numa_maps where the pages are. */
async function checkTeam(): Promise<void> {
  const source = `import { readFileSync } from 'node:fs';
    export function fill(from, to, bytes) { bytes.fill(7, from, to); }
    export const cpu = () => Number(/Cpus_allowed_list:(.*)/.exec(readFileSync('/proc/thread-self/status', 'utf8'))[1]);`;
  for (const node of memoryNodes.filter((one) => topology.cpus.some(({ numa }) => numa === one))) {
    const length = (3 + node) * REGION_BYTES;
    const data = new Uint8Array(new SharedArrayBuffer(length, { maxByteLength: length })); // starts at a page boundary
    const pin = machine.chooseCpus(`node:${node}`, 2);
    await using threads = await team(`data:text/javascript,${encodeURIComponent(source)}`, { data, pin });
    const cpus: number[] = [];
    threads.reduce('cpu', { to: threads.threads, schedule: 'static' }, (_, cpu) => cpus.push(cpu), 0);
    report(
      String(cpus) === String(pin.cpus) && cpus.every((cpu) => nodeOf(cpu) === node),
      `team on node ${node}: CPUs ${cpus}`,
    );
    const fill = (): ReturnType<typeof machine.nodeOf> => {
      threads.for('fill', { to: length, schedule: 'static' });
      return machine.nodeOf(data);
    };
    const touched = fill() ?? fill(); // a scan of NUMA balancing hides the pages until their next use
    report(touched === node, `its first touch: node ${touched}`);
    const other = memoryNodes.find((one) => one !== node) ?? node;
    const { placed, reason } = machine.placeMemory(data, other);
    const isThere = new RegExp(` bind:${other} .* N${other}=${length / PAGE_BYTES} `).test(
      readFileSync('/proc/self/numa_maps', 'utf8'),
    );
    report(placed && isThere && data.at(-1) === 7, `placeMemory to node ${other} ${reason ?? ''}`);
  }
}

/** Every row of the memory sections must be verified, and some must be remote if two nodes have memory. */
function checkLab(): void {
  rmSync(OUT, { recursive: true, force: true });
  const { status } = spawnSync('npm', ['run', 'lab:numa', '--', '--quick', '--out', OUT], { stdio: 'inherit' });
  const [file] = globSync(`${OUT}/numa/*.json`);
  report(status === 0 && file !== undefined, `lab:numa: exit code ${status}, result file ${file ?? 'missing'}`);
  if (file === undefined) return;
  const { cells, sections } = readResult(readFileSync(file));
  for (const section of ['latency', 'bandwidth']) {
    const ids = sections.find(({ id }) => id === section)?.cells ?? [];
    const rows = cells.filter(({ id }) => ids.includes(id));
    for (const { label, placement } of rows) {
      const { verified, memNode, memVerified } = placement;
      report(verified && memVerified, `${section}, ${label}: memNode ${memNode}, memVerified ${memVerified}`);
    }
    const remote = rows.filter(
      ({ placement }) => placement.memVerified && placement.memNode !== nodeOf(placement.cpus[0]),
    );
    if (memoryNodes.length > 1)
      report(remote.length > 0, `${section}: ${remote.length} verified rows with remote memory`);
  }
}

/** Measures in this process and without a report: under emulation, loading and drawing take longer than the trials. */
async function measure(name: string, flags: string): Promise<LabResult['cells']> {
  const lab = await findLab(name);
  const request = await readRequest(lab, readArguments(`${name} --quick ${flags} --out ${OUT}`.split(' '), FLAGS));
  const { cells } = await measureLab(planLab(lab, request), {
    compiling: { step() {}, end() {} },
    progress: { visit() {}, trial() {} },
    signal: new AbortController().signal,
    noiseFloor: null,
    onMeasured: (record) => saveTrials(request.out, record),
  });
  for (const { id, error } of cells) if (error !== undefined) report(false, `${id}: ${error}`);
  return cells;
}

/** The main thread creates the object on a node of its own, so one of these runs has to migrate it. */
async function checkObjects(lab: string, flags: string): Promise<void> {
  for (const node of memoryNodes) {
    const placing = topology.cpus.some(({ numa }) => numa === node) ? '--pin' : '--memory';
    const cell = (await measure(lab, `--backend js ${flags} ${placing} node:${node}`)).at(0);
    const { memNode, memVerified = false } = cell?.placement ?? {};
    report(memVerified && memNode === node, `${cell?.subject ?? lab} with ${placing} node:${node}: memNode ${memNode}`);
  }
}

/** The CPUs on which the threads found themselves, and what sysfs says that these share, must fit each row's name. */
async function checkDistances(): Promise<void> {
  const cells = await measure('ringbuf', '--section distance --subjects ring');
  // A lab does not claim a shared L3 cache in a guest that it recognizes as virtual.
  const sameL3 = topology.trust === 'virtual' ? 'two cores' : 'same L3';
  const expected = { 'SMT siblings': 'core', [sameL3]: 'L3', 'another socket': 'nothing' };
  for (const [name, shared] of Object.entries(expected)) {
    const cell = cells.find(({ label }) => label === `ring(), ${name}`);
    const pairs = new Set(cell?.trials.map(({ perThread }) => perThread.map(({ cpu }) => cpu).join()));
    const [a, b] = cell?.placement.cpus ?? [];
    const stayed = pairs.size === 1 && pairs.has(`${a},${b}`);
    report(
      stayed && sharedBy(Number(a), Number(b)) === shared,
      `${name}: CPUs ${[...pairs].join(' or ')} share ${shared}`,
    );
  }
}

function sharedBy(a: number, b: number): string {
  const lists = {
    core: 'topology/thread_siblings_list',
    L3: 'cache/index3/shared_cpu_list',
    socket: 'topology/package_cpus_list',
  };
  const hasBoth = (list: string): boolean =>
    parseList(readFileSync(`/sys/devices/system/cpu/cpu${a}/${list}`, 'utf8').trim()).includes(b);
  return Object.entries(lists).find(([, list]) => hasBoth(list))?.[0] ?? 'nothing';
}

function nodeOf(cpu: number | null): number | null | undefined {
  return topology.cpus.find(({ id }) => id === cpu)?.numa;
}

function checkPinning(): void {
  for (const { id } of topology.cpus) {
    const { verified } = pinThisThread(id);
    const [, allowed] = /Cpus_allowed_list:\s*(\S+)/.exec(readFileSync('/proc/thread-self/status', 'utf8')) ?? [];
    report(verified && allowed === String(id), `pinned to CPU ${id}`);
  }
}
