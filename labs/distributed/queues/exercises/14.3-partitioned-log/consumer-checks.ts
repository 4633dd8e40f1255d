/** After any crashes, each row must hold the values of its key, once each and in order. */
import { type Generated, shown, type Verdict, valueText } from 'crosscore/exercise';
import { runConsumers, type Scenario } from './consumer-run.ts';
import type { Program } from './log-checks.ts';
import { pick, recordsOf } from './records.ts';

const GROUP = 'billing';

function wrongRows(program: Program, scenario: Scenario, group = GROUP): Verdict {
  const { values, crashes, complaint } = runConsumers(program, group, scenario);
  if (complaint) return complaint;
  for (const [key, records] of Map.groupBy(scenario.records, ({ key }) => key)) {
    const [expected, found] = [records.map(({ value }) => value), values.get(key) ?? []];
    const at = (found.length > expected.length ? found : expected).findIndex((_, i) => found[i] !== expected[i]);
    if (at < 0 && found.length === expected.length) continue;
    const fault =
      found.length === expected.length || found.some((value) => !expected.includes(value))
        ? 'A value is wrong or out of order'
        : `A record was ${found.length < expected.length ? 'lost' : 'applied twice'}`;
    const from = at > 5 ? at - 1 : 0;
    const part = (all: readonly string[]): string => valueText(all.slice(from).map(shown));
    const times = crashes.length === 1 ? crashes[0] : `${crashes.length} times`;
    const crashed = crashes.length > 0 ? ` The consumer crashed ${times}.` : '';
    return `${fault}: ${from > 0 ? `from index ${from} on, ` : ''}the row ${shown(key)} has ${part(found)}, but the log has ${part(expected)}.${crashed}`;
  }
}

/** Records arrive meanwhile, fetches may be short, and `crashCount` consumers crash at random calls. */
export function checkRandomRun(program: Program, { size, random }: Generated, crashCount: number): Verdict {
  const gap = pick(random, [1, 2, 8]);
  // In a long log, consumers live longer, so that some crash at high offsets.
  const maxLifetime = size > 1000 ? size / 5 : pick(random, [8, 30, 100]);
  const isShort = random.below(2) === 0;
  const scenario = {
    records: recordsOf(size, random),
    lifetimes: Array.from({ length: crashCount }, () => random.below(maxLifetime)),
    arrivals: () => (random.below(gap) === 0 ? random.below(4) : 0),
    fetchLimit: () => (isShort ? 1 + random.below(10) : 10),
  };
  return wrongRows(program, scenario, pick(random, [GROUP, 'search']));
}

/** One run for each call at which the consumer can crash. */
export function checkEveryCrash(program: Program, { size, seed, random }: Generated): Verdict {
  // With a single key, a whole batch is delivered again to the same row.
  const hasOneKey = seed % 3 === 0;
  const records = recordsOf(size, random).map((record) => (hasOneKey ? { ...record, key: 'ann' } : record));
  const { calls } = runConsumers(program, GROUP, { records, lifetimes: [] });
  for (let lifetime = 0; lifetime < calls; lifetime++) {
    const wrong = wrongRows(program, { records, lifetimes: [lifetime] });
    if (wrong) return wrong;
  }
}
