/** A finished record, asked by what its subjects say about themselves: what conclusions are made from. */
import type { AnySubject, Backend, Params } from '../../contract.ts';
import { minBlocksOf } from '../../results/caveats/doubts.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import { crowdedId } from '../../results/format/crowded-section.ts';
import type { Figure, LabResult } from '../../results/format/schema.ts';
import { resamplingOf } from '../../results/values/resampling.ts';
import { valuesBeside } from '../../results/values/settled.ts';
import {
  noiseFloor,
  type Ratio,
  ratioTo,
  type SectionSummary,
  type SummaryRow,
  summarize,
} from '../../results/values/summary.ts';
import { cpusOf, usableCpus } from '../../results/values/usable-cpus.ts';
import { isEmpty } from '../../results/values/value.ts';
import type { BootstrapOptions } from '../../stats/bootstrap.ts';
import { ratioOfRatios } from '../../stats/ratio-of-ratios.ts';
import { COST, type Quantity, SPEED } from './quantities.ts';

/** Rows of a section. Only rows with a score count. */
export interface Rows<S extends AnySubject = AnySubject> {
  /** Absent: the section beside which it is declared. */
  readonly section?: string;
  /** Absent: all; after `than`: the subject of the row that is compared, with the same parameters but for those named. */
  subjects?(subject: S): boolean;
  /**
   * Absent: any. `one-per-cpu`: the most that had a CPU each, at least two. `oversubscribed`: the most that had not. `same-cpus`,
   * after `than`: one thread on each CPU of the row that is compared, in any section.
   */
  readonly threads?: number | 'one-per-cpu' | 'oversubscribed' | 'same-cpus' | undefined;
  readonly params?: Params;
  /** Parameters that grow with the thread count, by their value for each thread. */
  readonly paramsPerThread?: Params;
  /** Absent: each in turn; WebAssembly decides, JavaScript is shown for comparison. */
  readonly backend?: Backend;
  /** Of several rows. Absent: the best. */
  readonly take?: 'best' | 'worst' | 'each';
}

/** Two rows of which the first is told in terms of the second. */
export type Pair = readonly [row: SummaryRow, than: SummaryRow];

export class Findings {
  readonly record: LabResult;
  readonly resampling: BootstrapOptions;
  /** CPUs that the threads could have. */
  readonly cpus: number;
  /** Whether threads shared a CPU somewhere. */
  readonly isOversubscribed: boolean;
  /** Ratios closer to 1 than this mean nothing here. */
  readonly floor: number;
  readonly #sections: ReadonlyMap<string, SectionSummary>;
  readonly #subjects: ReadonlyMap<string, AnySubject>;

  /** @param subjects - those of the run; rows of others are left out. */
  constructor(record: LabResult, subjects: readonly AnySubject[]) {
    this.record = record;
    this.resampling = resamplingOf(record);
    this.cpus = usableCpus(record);
    this.isOversubscribed = record.cells.some((cell) => cell.threads > cpusOf(cell, record));
    this.floor = noiseFloor(record).ratio;
    this.#sections = new Map(summarize(record).map((summary) => [summary.section.id, summary]));
    this.#subjects = new Map(subjects.map((subject) => [subject.name, subject]));
  }

  #all(section: string, backend: Backend): SummaryRow[] {
    const rows = this.#sections.get(section)?.rows ?? [];
    return rows.filter(({ cell }) => cell.backend === backend && this.#subjects.has(cell.subject));
  }

  /** Rows with a score, best first. `S`: the kind of subjects that the section compares. */
  rows<S extends AnySubject = AnySubject>(
    section: string,
    backend: Backend,
    fits: (subject: S, row: SummaryRow) => boolean = () => true,
  ): SummaryRow[] {
    const better = (a: SummaryRow, b: SummaryRow) =>
      ((b.median ?? 0) - (a.median ?? 0)) * (a.cell.metric.better === 'higher' ? 1 : -1);
    return this.#all(section, backend)
      .filter((row) => row.median !== null && fits(this.subject(row) as S, row))
      .sort(better);
  }

  subject({ cell }: SummaryRow): AnySubject {
    const subject = this.#subjects.get(cell.subject);
    if (subject === undefined)
      throw new Error(`Expected a subject of the run, found ${cell.subject}: leave its rows out.`);
    return subject;
  }

  /** What `rows` asks for; `home` is the section beside which that is declared. */
  select(rows: Rows, home: string, backend: Backend, quantity?: Quantity): SummaryRow[] {
    const section = this.#sectionOf(rows, home);
    const found = this.rows(section, backend, this.#fits(rows, section));
    const ranked = quantity?.ranks ? this.#ranked(found, quantity) : found;
    if (rows.take === 'each') return ranked;
    const eligible = ranked.filter(({ cell }) => isRankable(cell, this.record));
    return rows.take === 'worst' ? eligible.slice(-1) : eligible.slice(0, 1);
  }

  /** A subject that `rows` asks for and that has no score: it could have been the best of them, or the worst. */
  failed(rows: Rows, home: string, backend: Backend): string | undefined {
    const section = this.#sectionOf(rows, home);
    const fits = this.#fits(rows, section);
    return this.#all(section, backend).find((row) => row.median === null && fits(this.subject(row), row))?.cell.subject;
  }

  /** A subject that `rows` asks for, and that has a case which took too long to simulate. */
  abandoned(rows: Rows, home: string): string | undefined {
    if (!this.#sections.has(this.#sectionOf(rows, home))) return undefined;
    // A simulation lists a case by its id for no other reason.
    const ids = isSimulated(this.record) ? this.record.notMeasured.map(({ what }) => what) : [];
    const hasCase = ({ name }: AnySubject): boolean => ids.some((id) => id.includes(`/${name}/`));
    return this.#subjects.values().find((subject) => hasCase(subject) && rows.subjects?.(subject))?.name;
  }

  /** What a row that `rows` has selected is compared with: `than` says only what is different. */
  counterpart(row: SummaryRow, rows: Rows, than: Rows, home: string, quantity?: Quantity): SummaryRow | undefined {
    if (than.threads === 'same-cpus') return this.#onSameCpus(row);
    const asked: Rows = {
      subjects: ({ name }) => name === row.cell.subject,
      section: this.#sectionOf(typeof than.threads === 'string' ? { ...rows, ...than } : rows, home),
      ...(than.section === undefined && { threads: row.cell.threads }),
      ...than,
    };
    return this.select({ ...asked, take: 'each' }, home, than.backend ?? row.cell.backend, quantity)
      .filter((other) => other !== row && this.#agree(row, other, than.params))
      .at(than.take === 'worst' ? -1 : 0);
  }

  /** How many times better the first row is; `null` unless both may be ranked. */
  ratio(better: SummaryRow | undefined, worse: SummaryRow | undefined): Ratio | null {
    if (!better || !worse || ![better, worse].every(({ cell }) => isRankable(cell, this.record))) return null;
    return ratioTo(better.cell, worse.cell, this.resampling);
  }

  /** How much one pair gains over what another one gains by the same change; `null` without a common block with progress. */
  relativeGain(pair: Pair, control: Pair): Ratio | null {
    const cells = [...pair, ...control].map(({ cell }) => cell);
    if (cells.some((cell) => cell.trials.some(isEmpty))) return null;
    const values = cells.map((cell) => valuesBeside(cell, cells));
    const common = [...values[0].keys()].filter((block) => values.every((of) => of.has(block)));
    if (common.length === 0) return null;
    const [a, b, c, d] = values.map((of) => common.map((block) => of.get(block) ?? []));
    const isRate = cells[0].metric.better === 'higher';
    const ratio = isRate
      ? ratioOfRatios([a, b], [c, d], this.resampling)
      : ratioOfRatios([b, a], [d, c], this.resampling);
    return common.length >= Math.max(...cells.map(minBlocksOf))
      ? ratio
      : { estimate: ratio.estimate, low: null, high: null };
  }

  /** One row, or one in terms of another, as a figure; none where it is not known. */
  figure(
    row: SummaryRow | undefined,
    than?: SummaryRow,
    also: Partial<Figure> = {},
    quantity: Quantity = than ? SPEED : COST,
  ): Figure[] {
    const ratio = row && quantity.measure(this, row, than);
    if (!row || !ratio) return [];
    const of =
      than === undefined
        ? { cells: [row.cell.id], unit: quantity.unit }
        : { cells: [row.cell.id, than.cell.id], unit: 'x' };
    return [{ ...of, quantity: quantity.id, ...ratio, ...also }];
  }

  /** On a large machine, the oversubscribed rows of a curve have a section of their own. */
  #sectionOf({ section, threads }: Rows, home: string): string {
    const id = section ?? home;
    return threads === 'oversubscribed' && this.#sections.has(crowdedId(id)) ? crowdedId(id) : id;
  }

  /** The same case with the most threads that have one of its CPUs each; at least two. */
  #onSameCpus(row: SummaryRow): SummaryRow | undefined {
    const { subject, scenario, backend } = row.cell;
    const cpus = cpusOf(row.cell, this.record);
    return [...this.#sections.keys()]
      .flatMap((section) =>
        this.rows(section, backend, ({ name }, other) => name === subject && this.#agree(row, other)),
      )
      .filter(({ cell }) => cell.scenario === scenario && cell.threads >= 2 && cell.threads <= cpus)
      .sort((a, b) => b.cell.threads - a.cell.threads)[0];
  }

  #ranked(rows: readonly SummaryRow[], quantity: Quantity): SummaryRow[] {
    const known = rows.flatMap((row) => {
      const value = quantity.measure(this, row, undefined);
      return value ? [{ row, value }] : [];
    });
    return known.sort((a, b) => a.value.estimate - b.value.estimate).map(({ row }) => row);
  }

  #fits(
    { subjects, threads, params = {}, paramsPerThread = {} }: Rows,
    section: string,
  ): (subject: AnySubject, row: SummaryRow) => boolean {
    const count = typeof threads === 'string' ? this.#threadsAt(section, threads) : threads;
    return (subject, { cell }) =>
      (count === undefined || cell.threads === count) &&
      Object.entries(params).every(([name, value]) => cell.params[name] === value) &&
      Object.entries(paramsPerThread).every(([name, value]) => cell.params[name] === value * cell.threads) &&
      (subjects === undefined || subjects(subject));
  }

  /** The most threads that had a CPU each, or the most that had not; `null` where no cell has such a number. */
  #threadsAt(section: string, where: Extract<Rows['threads'], string>): number | null {
    const counts = (this.#sections.get(section)?.rows ?? [])
      .filter(({ cell }) => cell.threads > cpusOf(cell, this.record) === (where === 'oversubscribed'))
      .map(({ cell }) => cell.threads);
    const most = Math.max(...counts);
    return most >= 2 ? most : null;
  }

  /** Whether two cells did the same, but for `changed` and for what only one of them can be told. */
  #agree(row: SummaryRow, other: SummaryRow, changed: Params = {}): boolean {
    const own = new Set([row, other].flatMap((one) => Object.keys(this.subject(one).tunables ?? {})));
    return Object.entries(row.cell.params).every(
      ([name, value]) =>
        name === 'threads' || name in changed || own.has(name) || (other.cell.params[name] ?? value) === value,
    );
  }
}

export function rowWithId({ record }: Findings, id: string | null | undefined): SummaryRow | undefined {
  return summarize(record)
    .flatMap(({ rows }) => rows)
    .find(({ cell, median }) => cell.id === id && median !== null);
}
