/** Series of runs made from the sample record: no clock, no machine. */
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleRecord, withPlans } from '../results/sample.ts';

export interface SeriesPlan {
  readonly name: string;
  readonly runs: number;
  /** How many times as long a cell takes. */
  readonly factor?: (cell: Cell) => number;
  /** A round trip between two CPUs; `null`: not recorded, as in older files. */
  readonly controlNs?: number | null;
  readonly machine?: Partial<LabResult['machine']>;
  readonly trialMs?: number;
  /** Leaves out the sample's cells without a result. */
  readonly isIntact?: boolean;
}

/** Runs that differ by 1 %, with a section of a dozen rings and their baseline. */
export function series(plan: SeriesPlan): Side {
  const runs = Array.from({ length: plan.runs }, (_, nth) => {
    const record = seriesRun(plan, nth);
    return { path: `/results/${record.runId}.json`, sha256: 'f00d', record };
  });
  return { from: plan.name, runs };
}

export function seriesRun(plan: SeriesPlan, nth: number): LabResult {
  const { name, factor = () => 1, controlNs = 150, machine = {}, trialMs, isIntact } = plan;
  const record = sampleRecord();
  const random = createRandom(1000 * nth + name.length);
  const [section] = record.sections;
  const kept = new Set(section.cells.filter((id) => id.includes('/js/')));
  if (isIntact) for (const cell of record.cells) if (failureOf(cell) !== null) kept.delete(cell.id);
  const wiggle = () => 1 + 0.01 * (random.next() - 0.5);
  const cells = record.cells
    .filter(({ id }) => kept.has(id))
    .map((cell): Cell => {
      const scale = factor(cell) * wiggle();
      const trials = cell.trials.map((trial) => ({
        ...trial,
        ops: Math.max(1, Math.round(trial.ops / scale)),
        controlNs: controlNs === null ? undefined : controlNs * wiggle(),
      }));
      return { ...cell, trials };
    });
  return {
    ...record,
    runId: `${name}-${nth}`,
    startedAt: `2026-12-0${nth + 1}T12:00:00.000Z`,
    config: { ...record.config, trialMs: trialMs ?? record.config.trialMs },
    machine: { ...record.machine, id: '0123456789ab', ...machine },
    overview: { ...record.overview, findings: [] },
    sections: [{ ...section, cells: [...kept] }],
    cells,
  };
}

export interface MachinePlan {
  readonly cpus: number;
  readonly label?: string;
  readonly isPinned?: boolean;
  /** Thread counts of three sections. */
  readonly contended?: readonly number[];
  readonly crowded?: readonly number[];
  readonly sweep?: readonly number[];
  /** The CPUs that oversubscribed threads share. Absent: all. */
  readonly crowdedCpus?: number;
  readonly costNs?: (subject: string, threads: number) => number;
}

let runsMade = 0;

/** A lab of two locks on a machine of any size, without noise. */
export function runOn(plan: MachinePlan): LabResult {
  const { cpus, label = null, isPinned = true, crowdedCpus = cpus, costNs = () => 100 } = plan;
  const record = seriesRun({ name: `run-${runsMade++}`, runs: 1, machine: { id: label ?? `${cpus}`, label } }, 0);
  const [model] = record.cells;
  const cells = new Map<string, Cell>();
  const sections = (['contended', 'crowded', 'sweep'] as const).flatMap((id) => {
    const ids = (plan[id] ?? []).flatMap((threads) =>
      ['ticket', 'mcs'].map((subject) => {
        const used = Array.from({ length: threads }, (_, at) =>
          isPinned ? at % (id === 'crowded' ? crowdedCpus : cpus) : null,
        );
        const cell: Cell = {
          ...model,
          id: `${subject}/${threads}`,
          subject,
          threads,
          params: { threads },
          metric: { ...model.metric, ops: 'acquisitions' },
          placement: { ...model.placement, policy: isPinned ? 'cores' : 'none', pinned: isPinned, cpus: used },
          trials: model.trials.map((trial) => ({ ...trial, ops: 1e6, durationNs: 1e6 * costNs(subject, threads) })),
        };
        cells.set(cell.id, cell);
        return cell.id;
      }),
    );
    const x = id === 'sweep' ? 'threads' : null;
    return ids.length === 0 ? [] : [{ ...record.sections[0], id, title: id, cells: ids, baseline: ids[0], x }];
  });
  return withPlans({
    ...record,
    lab: { ...record.lab, name: 'locks' },
    config: { ...record.config, cpus },
    machine: { ...record.machine, topology: { ...record.machine.topology, cpus } },
    subjects: [],
    sections,
    cells: [...cells.values()],
  });
}

export function sideOf(records: readonly LabResult[]): Side {
  return { from: records[0].runId, runs: records.map((record) => ({ path: record.runId, sha256: '', record })) };
}

/** On 4 CPUs `ticket` is faster, at 50 ns; on 88 `mcs`, at 200 ns. */
export function smallAndLarge(): Side[] {
  const small = (subject: string) => (subject === 'ticket' ? 50 : 100);
  const large = (subject: string, threads: number) => (threads < 88 ? 50 : subject === 'ticket' ? 1600 : 200);
  return [
    sideOf([runOn({ label: 'laptop', cpus: 4, contended: [4], sweep: [1, 4, 16], costNs: small })]),
    sideOf([runOn({ label: 'server', cpus: 88, contended: [88], sweep: [1, 22, 88], costNs: large })]),
  ];
}

const HOSTILE = `</style></script><img src=x onerror="alert('1')"><script>alert(2)</script>`;

/** Two machines whose files try to bring markup into a page, wherever a text may. */
export function hostileSides(): Side[] {
  return ['one', 'other'].map((name) => {
    const { runs } = series({ name, runs: 1, machine: { id: `${name}${HOSTILE}`, label: HOSTILE, profile: HOSTILE } });
    const [{ record }] = runs;
    const { machine, lab } = record;
    const hostile: LabResult = {
      ...record,
      command: HOSTILE,
      startedAt: HOSTILE,
      lab: { ...lab, name: HOSTILE, commit: name + HOSTILE },
      machine: { ...machine, cpu: { ...machine.cpu, model: name + HOSTILE } },
      sections: record.sections.map((section) => ({ ...section, id: HOSTILE, title: HOSTILE })),
      overview: { ...record.overview, findings: [{ sentence: HOSTILE }] },
      cells: record.cells.map((cell) => ({ ...cell, subject: `${cell.subject}${HOSTILE}` })),
    };
    return { from: HOSTILE, runs: [{ path: `/${HOSTILE}`, sha256: HOSTILE, record: hostile }] };
  });
}
