/** Every lab's headline and recommendation, from its own plan: quick and default, on one NUMA node and on two. */
import { describe, expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { sectionOf } from '../../src/report/page/lead.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { headlineCells } from '../../src/results/text/finding-text.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

const labs = await findLabs();
const ONE_NODE = { coresPerL3: 2 };
const TWO_NODES = { packages: 2, coresPerL3: 2 };
/** Their headlines rest on counts that invented runs lack; test/report/gallery.test.ts has them. */
const COUNTING = ['litmus', 'tail'];

/** Each case takes another time. */
const spread = ({ id }: PlannedCell) => ({
  ns: 100 + ([...id].reduce((sum, c) => (31 * sum + c.charCodeAt(0)) % 997, 0) % 900),
});

function concluded(lab: LabSpec, record: LabResult): LabResult {
  return { ...record, ...conclude(lab, record, subjects) };
}

describe.for([...labs.values()].filter(({ name }) => !COUNTING.includes(name)))('$name', (lab) => {
  test.for(['quick', 'default'] as const)('%s', (effort) => {
    const record = concluded(lab, recordOf(invent(lab, ONE_NODE, effort), spread));
    const { headline, overview, sections } = record;
    expect(headline).toMatch(/\dx (?:as|the throughput) |takes [\d.]+ ns|no clear gain/);
    expect(headline).not.toMatch(/undefined|NaN|\{|\.$/);
    // The ring's headline also says what padding and caching each do alone.
    expect(headline.split('. ').length).toBeLessThanOrEqual(lab.name === 'ringbuf' ? 3 : 2);
    const cited = sections.filter(({ cells }) => headlineCells(overview).some((id) => cells.includes(id)));
    expect(cited).not.toEqual([]);
    // The page opens with a chart, and the headline's sections may have none.
    const charted = cited.filter(({ views }) => views.length > 0).map(({ id }) => id);
    if (charted.length > 0) expect(charted).toContain(sectionOf(record));
    // A quick run of rwlocks measures only registers, and so not the lab's object.
    const lacksObject = lab.name === 'rwlocks' && effort === 'quick';
    // The best way to pass a message depends on that message.
    const comparesWays = lab.name === 'ringbuf' && effort !== 'quick';
    expect(overview.choice !== undefined).toBe(lab.overview?.choice !== undefined && !lacksObject && !comparesWays);
    for (const { code, cell } of [overview.choice, overview.choice?.alternative].filter((one) => one !== undefined)) {
      const isThirdParty = /ringbuf-js|post-message|message-event|wait-async/.test(cell);
      if (lab.overview?.choice?.pointer && cell === overview.choice?.cell) expect(code).toBe('');
      else if (!isThirdParty) expect(code).toContain("from 'crosscore");
    }
  });
});

test('on two NUMA nodes, numa and latency give remote against local', () => {
  const [numa, latency] = ['numa', 'latency'].map((name) => labs.get(name) as LabSpec);
  const loads = recordOf(invent(numa, TWO_NODES, 'quick'), ({ memory }) => ({ ns: memory?.node === 1 ? 160 : 100 }));
  expect(concluded(numa, loads).headline).toBe(
    'A load from remote memory takes 1.6x as long as from local memory: 160 ns against 100 ns',
  );
  const pairNs = (a: number, b: number) => (a >> 1 === b >> 1 ? 30 : 120);
  const handoffs = recordOf(invent(latency, TWO_NODES, 'quick'), () => ({ ns: 30, pairNs }));
  expect(concluded(latency, handoffs).headline).toBe(
    'A cache-line handoff takes 4.0x as long between the slowest pairs of cores (other package, 120 ns) as between the fastest (same L3, 30 ns)',
  );
});
