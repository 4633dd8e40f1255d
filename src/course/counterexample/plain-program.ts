/** A grader's program as JSON, from which a page makes it again. The grader's functions become tables. */
import { ANY_RESULT, type Model, type ModelCall } from '../../check/linearizable/model.ts';
import { type Call, type Program, type Region, resultText } from '../../check/program.ts';
import type { Legend } from '../../contract.ts';

export interface PlainProgram
  extends Pick<Program, 'name' | 'threads' | 'privateWords' | 'startsAfter' | 'protects' | 'promise'> {
  readonly regions: Readonly<Record<string, Omit<Region, 'initial'> & { readonly initial: readonly number[] }>>;
  /** By `transitionKey`. The initial state is 0. `null`: results are not checked. */
  readonly transitions: Readonly<Record<string, readonly Transition[]>> | null;
  /** By `resultKey`. */
  readonly resultTexts: Readonly<Record<string, string>>;
}

/** `result` is `null` if any is allowed. */
type Transition = readonly [state: number, result: number | null, isPart: boolean];

/** A larger table would make the page slow to write and to load. */
const MAX_CONFIGURATIONS = 20_000;

const transitionKey = (state: number, { name, args, overlapped }: ModelCall): string =>
  `${state} ${name} ${args} ${Number(overlapped)}`;
const resultKey = ({ name, args }: Call, result: number): string => `${name} ${args} ${result}`;

/** @param results - get a text, besides those that the model allows. */
export function plainProgram(program: Program, results: readonly { call: Call; result: number }[]): PlainProgram {
  const { name, threads, privateWords, startsAfter, protects, model } = program;
  const resultTexts: Record<string, string> = {};
  const describe = (call: Call, result: number): void => {
    resultTexts[resultKey(call, result)] ??= resultText(program, call, result);
  };
  for (const { call, result } of results) describe(call, result);
  const regions = Object.entries(program.regions).map(([name, region]) => [
    name,
    { initial: [...region.initial], names: region.names, legend: plainLegend(region) },
  ]);
  return {
    name,
    threads,
    privateWords,
    ...(startsAfter && { startsAfter }),
    ...(protects !== undefined && { protects }),
    regions: Object.fromEntries(regions),
    transitions: model && !model.partition ? transitionsOf(model, threads, describe) : null,
    resultTexts,
  };
}

/** A legend's functions read only constant words, so their values can take their place. */
function plainLegend({ legend = {}, initial }: Region): Legend {
  return JSON.parse(JSON.stringify(legend, (_, value) => (typeof value === 'function' ? value(initial) : value)));
}

export function programFrom({ regions, transitions, resultTexts, ...rest }: PlainProgram): Omit<Program, 'driver'> {
  const model: Model<number> | null = transitions && {
    name: 'table',
    initial: 0,
    key: String,
    outcomes: (state, call) =>
      (transitions[transitionKey(state, call)] ?? []).map(([next, result, isPart]) => ({
        state: next,
        result: result ?? ANY_RESULT,
        ...(isPart && { isPart }),
      })),
  };
  const typed = Object.entries(regions).map(([name, region]) => [
    name,
    { ...region, initial: Int32Array.from(region.initial) },
  ]);
  return {
    ...rest,
    ...(model && { model }),
    regions: Object.fromEntries(typed),
    resultText: (call, result) => resultTexts[resultKey(call, result)] ?? String(result),
  };
}

/** The model's transitions in every order in which the threads' calls can take effect. `null`: there are too many. */
function transitionsOf(
  model: Model,
  threads: Program['threads'],
  onResult: (call: Call, result: number) => void,
): PlainProgram['transitions'] {
  const ids = new Map<string, number>();
  const idOf = (state: unknown): number => {
    const key = model.key(state);
    if (!ids.has(key)) ids.set(key, ids.size);
    return ids.get(key) as number;
  };
  const transitions: Record<string, Transition[]> = {};
  /** A state of the model, and how many calls of each thread have taken effect. */
  const configurations = new Map<string, { readonly state: unknown; readonly done: readonly number[] }>();
  const reach = (state: unknown, done: readonly number[]): unknown =>
    configurations.set(`${idOf(state)} ${done}`, { state, done });
  reach(model.initial, Array(threads.length).fill(0));
  for (const { state, done } of configurations.values()) {
    if (configurations.size > MAX_CONFIGURATIONS) return null;
    for (const [thread, nth] of done.entries())
      for (const overlapped of nth < threads[thread].length ? [false, true] : []) {
        const call = { ...threads[thread][nth], overlapped };
        const outcomes = model.outcomes(state, call);
        for (const { state: next, result, isPart } of outcomes) {
          reach(next, isPart ? done : done.with(thread, nth + 1));
          if (!isPart && !Number.isNaN(result)) onResult(call, result);
        }
        transitions[transitionKey(idOf(state), call)] = outcomes.map(({ state: next, result, isPart }) => [
          idOf(next),
          Number.isNaN(result) ? null : result,
          isPart === true,
        ]);
      }
  }
  return transitions;
}
