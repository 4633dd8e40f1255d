import { expect, test } from 'vitest';
import { spaceTime } from '../../src/net/space-time.ts';
import { gridRun, lineRun, paxosRun } from './runs.ts';

interface Box {
  readonly text: string;
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** Where the labels are, with letters of average width. */
function labelsOf(svg: string): Box[] {
  const texts = svg.matchAll(/<text class="(?:arrived|lost|noted|fault)( left)?" x="(\d+)" y="(\d+)">([^<]*)/g);
  return [...texts].map(([, isLeft, x, y, text]) => {
    const width = 6.3 * text.length;
    const left = Number(x) - (isLeft ? width : 0);
    return { text, left, right: left + width, y: Number(y) };
  });
}

test('labels never collide, whatever the network does', () => {
  for (let seed = 1; seed <= 24; seed++) {
    const labels = labelsOf(spaceTime(paxosRun(seed), { isNarrow: seed > 12 }).text);
    expect(labels.length).toBeGreaterThan(30);
    const collisions = labels.flatMap((a, at) =>
      labels.slice(at + 1).filter((b) => Math.abs(a.y - b.y) < 14 && a.left < b.right && b.left < a.right),
    );
    expect(collisions, `seed ${seed}`).toEqual([]);
  }
});

test('each message is an arrow; lost and repeated ones are told apart', () => {
  const { text } = spaceTime(
    lineRun(3, [
      { kind: 'drop', startMs: 0, endMs: 50, to: 'n0' },
      { kind: 'duplicate', startMs: 0, endMs: 50, to: 'n2' },
    ]),
  );
  expect([...text.matchAll(/<g class="(message|lost|again)"/g)].map(([, kind]) => kind)).toEqual([
    'lost',
    'message',
    'again',
  ]);
  expect(text).toContain('lost to n0: broadcast');
  expect(text).toContain('n2 at 100 ms: receives broadcast message 1 from n1 (again)');
});

test.for([
  ['n2 got it at 100 ms, but n1 had it at 0 ms.', ['n1 at 0', 'n2 at 100']],
  ['At 100 ms a message from n1 arrived.', ['n0 at 100', 'n2 at 100']],
  ["The sender's last message: 'broadcast message 1'.", ['n1 at 0']],
  ['After 100 ms n2 has nothing.', []],
] as const)('the steps that a diagnosis names are marked: %s', ([diagnosis, expected]) => {
  const { text } = spaceTime(lineRun(3), { diagnosis });
  expect([...text.matchAll(/ named"[^>]*><title>(.*?) ms/g)].map(([, step]) => step)).toEqual(expected);
});

test('arrows run down, even without latency', () => {
  const { nodes, trace, faults } = lineRun(5);
  const instant = trace.flights.map((flight) => ({ ...flight, sentMs: 0, arrivedMs: 0 }));
  const { text } = spaceTime({ nodes, faults, trace: { flights: instant, notes: [] } });
  const falls = [...text.matchAll(/<path d="M\d+ (\d+)L\d+ (\d+)"/g)].map(([, from, to]) => Number(to) - Number(from));
  expect(falls).toHaveLength(4);
  expect(Math.min(...falls)).toBeGreaterThan(20);
});

test('thousands of messages are divided into windows of time, of which the last is open', () => {
  const { text } = spaceTime(gridRun());
  expect(text).toMatch(/the last 2000 of \d+ events\./);
  expect(text.match(/<details/g)?.length).toBeGreaterThan(5);
  expect(text.indexOf('<details name="window" open>')).toBe(text.lastIndexOf('<details'));
});

test('names from a program are text, whatever they hold, and are cut', () => {
  const hostile = '</title></svg><script>alert(1)</script>';
  const { nodes, trace, faults } = lineRun(2);
  const flights = trace.flights.map((flight) => ({
    ...flight,
    message: { type: hostile, [hostile]: hostile, list: Array.from({ length: 1e6 }, (_, i) => i) },
  }));
  const notes = [{ node: 'n0', atMs: 100, step: 9, text: hostile.repeat(1000) }];
  const { text } = spaceTime({ nodes, faults, trace: { flights, notes } });
  expect(text).toContain('&lt;script&gt;');
  expect(text).not.toContain('<script');
  expect(text.length).toBeLessThan(10_000);
});
