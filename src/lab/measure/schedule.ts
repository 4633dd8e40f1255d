/**
 * Answers a run's questions about time. It starts with the planner's costs, and replaces them with measured ones. Only the
 * clock decides: a run that stopped once a result is significant would find too many of them.
 */
import { mean } from '../../stats/mean.ts';
import { sum } from '../../stats/sum.ts';
import { MIN_VISITS } from '../plan/budget.ts';
import { type Costs, caseMs, turnsPerBlock, visitBlocks } from '../plan/costs.ts';
import type { Settings } from '../plan/settings.ts';

/** Repeats may add this share to the time of a run. The disturbance itself lengthens the run too. */
const MAX_EXTRA_TIME = 0.3;

/** What a case has spent on opening, warming up or failing in its turn, and how much of that only a pilot takes. */
export type Spent = Pick<Costs, 'cell' | 'lifetime' | 'pilotMs'> & { readonly setupMs: number };

interface Account {
  costs: Costs;
  /** How often the case has been measured in the current block. */
  turns: number;
  readonly openMs: number[];
  readonly trialsMs: number[];
}

export class Schedule {
  /** The planned settings, with the blocks and visits that fit. */
  settings: Settings;
  block = 0;
  /** The part of the elapsed time that went into repeats. */
  repeatsMs = 0;
  readonly elapsedMs: () => number;
  readonly #accounts: Map<Costs['cell'], Account>;
  readonly #hasBudget: boolean;
  /** The time of the groups that have ended, without repeats. */
  #accountedMs = 0;
  #begunBlocks = 0;

  /** @param hasBudget - the user has set the budget, so repeats and extra blocks must not exceed it. */
  constructor(settings: Settings, planned: readonly Costs[], hasBudget: boolean, elapsedMs: () => number = () => 0) {
    this.settings = settings;
    this.elapsedMs = elapsedMs;
    this.#accounts = new Map(planned.map((costs) => [costs.cell, { costs, turns: 0, openMs: [], trialsMs: [] }]));
    this.#hasBudget = hasBudget;
  }

  /** The cases of a group share the time since the last group, apart from repeats and their own setup. */
  endGroup(visits: readonly Spent[]): void {
    const measured = visits.filter(({ cell }) => this.#accounts.has(cell));
    const nowMs = this.elapsedMs() - this.repeatsMs;
    const trialsMs = (nowMs - this.#accountedMs - sum(visits.map(({ setupMs }) => setupMs))) / measured.length;
    this.#accountedMs = nowMs;
    this.#begunBlocks = this.block + 1;
    for (const { cell, setupMs, pilotMs, lifetime } of measured) {
      const account = this.#accounts.get(cell) as Account;
      const isPlanned = account.turns === 0 ? this.reopens(cell) : account.costs.lifetime === null;
      if (isPlanned) account.openMs.push(Math.max(0, setupMs - pilotMs));
      // A visit that was closed early, to make room for others, may be so again.
      account.trialsMs.push(trialsMs + (isPlanned ? 0 : setupMs));
      account.turns++;
      account.costs = { cell, pilotMs, openMs: typical(account.openMs), trialsMs: typical(account.trialsMs), lifetime };
    }
  }

  drop(failed: Costs['cell']): void {
    this.#accounts.delete(failed);
  }

  endBlock(): void {
    this.block++;
    for (const account of this.#accounts.values()) account.turns = 0;
    this.settings = this.#fitted();
  }

  /** Returns whether a case gets a new visit in the current block. */
  reopens(cell: Costs['cell']): boolean {
    return this.block % visitBlocks(this.settings, (this.#accounts.get(cell) as Account).costs) === 0;
  }

  /** @param cells - after the last block, those that would get a further one. */
  allowsRepeat(cells?: readonly Costs['cell'][]): boolean {
    const costs = (cells ?? []).flatMap((cell) => this.#accounts.get(cell)?.costs ?? []);
    const neededMs = sum(costs.map(({ trialsMs, openMs, lifetime }) => trialsMs + (lifetime === null ? openMs : 0)));
    if (this.repeatsMs + neededMs >= MAX_EXTRA_TIME * (this.elapsedMs() - this.repeatsMs)) return false;
    // A late run can drop any other block.
    const blocks = Math.max(this.#shortest(this.settings).blocks, cells ? this.block : this.block + 1);
    return !this.#hasBudget || !this.#exceedsBudget({ ...this.settings, blocks }, neededMs);
  }

  /** Returns the expected time of the whole run. */
  totalMs(settings: Settings = this.#fitted()): number {
    const leftMs = ({ costs, turns }: Account): number =>
      caseMs(settings, costs) - caseMs(settings, costs, this.block + turns / turnsPerBlock(this.settings, costs.cell));
    return this.#accountedMs + this.repeatsMs + sum([...this.#accounts.values()].map(leftMs));
  }

  #exceedsBudget(settings: Settings, furtherMs: number = 0): boolean {
    return this.totalMs(settings) + furtherMs > (settings.budgetMs ?? settings.timed?.ms ?? Number.POSITIVE_INFINITY);
  }

  #shortest(settings: Settings): Settings {
    const { timed, blocks, blocksPerVisit = 1 } = settings;
    const visited = blocksPerVisit > 1 ? (MIN_VISITS - 1) * blocksPerVisit + 1 : 0;
    return { ...settings, blocks: timed ? Math.max(timed.minBlocks, visited, this.#begunBlocks) : blocks };
  }

  #fitted(): Settings {
    let settings = this.#shortest(this.settings);
    const { timed, budgetMs } = settings;
    // After the pilots, the visits keep their length.
    if (this.block <= 1 && budgetMs !== undefined && this.#exceedsBudget(settings)) {
      const blocksPerVisit = Math.ceil((timed?.minBlocks ?? settings.blocks) / MIN_VISITS);
      settings = this.#shortest({ ...settings, blocksPerVisit });
    }
    while (this.#hasBudget && settings.extraBlocks && this.#exceedsBudget(settings))
      settings = { ...settings, extraBlocks: settings.extraBlocks - 1 };
    let { blocks } = settings;
    while (timed && blocks < timed.maxBlocks && this.totalMs({ ...settings, blocks: blocks + 1 }) <= timed.ms) blocks++;
    return { ...settings, blocks };
  }
}

/** The first time includes work that is done only once, such as starting the run's workers. */
function typical([first = 0, ...later]: readonly number[]): number {
  return later.length > 0 ? mean(later) : first;
}
