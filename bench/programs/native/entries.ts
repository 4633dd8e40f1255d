/** The entries of each row: our subjects in both backends, and the native peers. */
import type { Backend, Params } from '../../../src/contract.ts';
import { buildKernels } from '../../../src/kernel/build.ts';
import type { FoundScenario, FoundSubject, Registry } from '../../../src/kernel/registry.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { measured } from '../../../src/lab/measure/measured.ts';
import { costOf, Warmup } from '../../../src/lab/measure/warm-up.ts';
import { SETTINGS } from '../../../src/lab/plan/settings.ts';
import { warmupPlan } from '../../../src/lab/plan/warm-up-plan.ts';
import type { Peers } from './peers.ts';
import type { NativeRow } from './rows.ts';

export interface Entry {
  readonly name: string;
  readonly backend: Backend | 'native';
  /** Pauses after a failed attempt, if the peer is measured with several. */
  readonly pauses?: number;
  /** Runs one trial and returns nanoseconds per operation. @throws Error with one sentence. */
  measure(): Promise<number>;
}

export interface RowEntries {
  readonly row: NativeRow;
  readonly entries: readonly Entry[];
}

export interface TrialSettings {
  readonly trialMs: number;
  /** Thread i runs on CPU i modulo their number. */
  readonly cpus: readonly number[];
}

const BACKENDS: readonly Backend[] = ['js', 'wasm'];

const WARMUP = { ...SETTINGS.default, pilotMs: 500 };

/** What each cell's pilot has found. */
const coldMs = new WeakMap<Cell, number>();

/** One of our subjects or objects in a row, in one backend. */
export interface Cell {
  readonly row: NativeRow;
  readonly subject: FoundSubject;
  readonly scenario: FoundScenario;
  readonly params: Params;
  readonly backend: Backend;
}

/**
 * @param own - names of the user's own subjects: they join every row that they fit.
 * @param objects - the library's objects as subjects, which a row may name too.
 */
export function cellsOf(
  rows: readonly NativeRow[],
  registry: Registry,
  own: ReadonlySet<string>,
  objects: readonly FoundSubject[] = [],
): Cell[] {
  return rows.flatMap((row) => {
    const scenario = registry.scenario(row.kind, row.scenario);
    const defaults = Object.entries(scenario.spec.params).map(([name, param]) => [name, param.default]);
    const params: Params = { ...Object.fromEntries(defaults), ...row.params };
    const joins = ({ spec }: FoundSubject) =>
      own.has(spec.name) && (row.admits?.(spec) ?? true) && scenario.spec.refuses(spec, params) === null;
    return [...objects, ...registry.ofKind(row.kind)]
      .filter((subject) => row.subjects.includes(subject.spec.name) || joins(subject))
      .flatMap((subject) =>
        (subject.spec.backends ?? BACKENDS).map((backend) => ({ row, subject, scenario, params, backend })),
      );
  });
}

/** The cells of each row with its peers. A row without any is left out: their library is missing. */
export async function withPeers(
  cells: readonly Cell[],
  peers: Peers,
  settings: TrialSettings,
  onProgress: (built: number, total: number) => void,
): Promise<RowEntries[]> {
  const compared = cells.filter(({ row }) => peersOf(row, peers, settings).length > 0);
  const compiled = compared.filter(({ backend }) => backend === 'wasm');
  const requests = compiled.map(({ scenario, subject }) => ({ entry: scenario.path, subject: subject.path }));
  const kernels = await buildKernels(requests, onProgress);
  const modules = new Map(compiled.map((cell, i) => [cell, new WebAssembly.Module(kernels[i])]));
  return [...Map.groupBy(compared, ({ row }) => row)].map(([row, ours]) => ({
    row,
    entries: [
      ...ours.map((cell) => ({
        name: cell.subject.spec.name,
        backend: cell.backend,
        measure: () => measureCell(cell, modules.get(cell) ?? null, settings),
      })),
      ...peersOf(row, peers, settings),
    ],
  }));
}

/** Each visit has new threads, and warms up as in a lab (docs/reference/method.md). */
async function measureCell(
  planned: Cell,
  kernel: WebAssembly.Module | null,
  { trialMs, cpus }: TrialSettings,
): Promise<number> {
  const { subject, scenario, params, backend } = planned;
  const threads = scenario.spec.roles(params).map((_, rank) => cpus[rank % cpus.length]);
  const cell = new OpenCell({ subject, scenario, params, cpus: threads, kernel });
  try {
    const plan = warmupPlan(WARMUP, {
      backend,
      subject,
      scenario,
      params,
      placement: { oversubscribed: threads.length > cpus.length, cpus: threads },
    });
    const warmup = new Warmup(plan, coldMs.get(planned));
    await cell.trial(plan.trialMs); // also waits for the threads
    while (!warmup.isOver) {
      cell.setParams(warmup.earlyParams ?? params);
      const startMs = performance.now();
      const cost = costOf(measured(await cell.trial(plan.trialMs), 0, 0));
      warmup.add(performance.now() - startMs, cost);
    }
    cell.setParams(params);
    if (!coldMs.has(planned)) coldMs.set(planned, warmup.coldMs);
    const trial = measured(await cell.trial(trialMs), 0, 0);
    const [violation] = scenario.spec.violations(trial.threads, params, subject.spec);
    if (violation) throw new Error(violation);
    return trial.durationNs / trial.ops;
  } finally {
    await cell.close();
  }
}

function peersOf({ peers: group, params, pauses }: NativeRow, peers: Peers, settings: TrialSettings): Entry[] {
  return peers.names
    .filter((name) => name.startsWith(`${group}/`))
    .flatMap((name) =>
      (pauses ?? [undefined]).map((pause) => {
        const set = { ...params, trialMs: settings.trialMs, ...(pause !== undefined && { pauses: pause }) };
        return {
          name: name.slice(group.length + 1),
          backend: 'native',
          ...(pause !== undefined && { pauses: pause }),
          measure: () => peers.measure(name, set, settings.cpus),
        };
      }),
    );
}
