/** What the ring lab says about a user's requests, for invented times. */
import { expect, test } from 'vitest';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { withFigures } from '../labs/invented-runs.ts';
import { MESSAGE, userFiles } from './user-files.ts';

const file = userFiles().fileWith(`${MESSAGE} export const reply = async ({ id }) => id;`);
const plan = (...flags: string[]) => plannedFor(['ringbuf', file, ...flags], { coresPerL3: 2 }, ['--quick']);
const advised = ({ cells, overview }: LabResult) => cells.find(({ id }) => id === overview.choice?.cell)?.subject;
const rowsOf = ({ overview }: LabResult) => overview.tables[0].rows.map(({ name, values }) => [name, ...values].join());

/** @param times - of one request after the other, and with many in flight. */
async function withoutPause(times: Record<string, [number, number]>, ...flags: string[]): Promise<LabResult> {
  return concludedFrom(await plan(...flags), (way, { params }) => times[way][params.inFlight > 1 ? 1 : 0]);
}

/** @param costs - the caller's and the workers' CPU time at a rate, or nothing for a way that answers half of the requests. */
async function atRate(rates: string, costs: (rate: number) => Record<string, [number, number]>, figures = {}) {
  const planned = await plan('--param', `itemsPerSecond=${rates}`);
  const record = concludedFrom(planned, (way, { params: { itemsPerSecond } }) => ({
    ns: (costs(itemsPerSecond)[way] ? 1e9 : 2e9) / itemsPerSecond,
    shares: [1, 0],
  }));
  const measured = withFigures(record, ({ subject, params }) => {
    const [callerCpuNs, workerCpuNs] = costs(params.itemsPerSecond)[subject] ?? [1, 1];
    return { callerCpuNs, workerCpuNs, ...figures };
  });
  return { ...measured, ...conclude(planned.lab, measured, []) };
}

const USUAL: Record<string, [number, number]> = {
  'post-message': [45_000, 5000],
  'pool()': [5000, 2500],
  Piscina: [50_000, 10_000],
};

test('without a rate, the table has the round trip and the highest rate of each way', async () => {
  const record = await withoutPause(USUAL);
  expect(rowsOf(record)).toEqual(['postMessage,45 µs,200 k/s', 'pool(),5.0 µs,400 k/s', 'Piscina,50 µs,100 k/s']);
  expect(record.headline).toMatch(/after the other, pool\(\) is 9\.0x as fast.* in flight, pool\(\) is 2\.0x as fast/);
  expect(advised(record)).toBe('pool()');
  expect(record.overview.choice?.sentence).toMatch(/awaits each reply/);
});

test('a loss of the pool is stated as plainly, and each condition gets its own winner', async () => {
  const record = await withoutPause({ ...USUAL, 'pool()': [5000, 10_000], Piscina: [50_000, 20_000] });
  expect(record.headline).toMatch(/pool\(\) takes 2\.0x as long as postMessage/);
  expect(advised(record)).toBe('post-message');
  expect(record.overview.choice?.sentence).toMatch(/in flight, use postMessage.* after the other, use pool\(\)/);
});

test('the code has the number of workers with which its way was measured', async () => {
  const record = await withoutPause(USUAL, '--param', 'workers=1,4');
  expect(rowsOf(record)).toHaveLength(6);
  expect(record.overview.choice?.code).toContain('pool({ threads: 4 })');
});

test('each number of requests in flight that the user names has its rows', async () => {
  expect(rowsOf(await withoutPause(USUAL, '--param', 'inFlight=1,8,64'))).toHaveLength(9);
});

test('a way that was measured alone is not called the fastest', async () => {
  const { headline, overview } = await withoutPause(USUAL, '--subjects', 'Piscina');
  expect(headline).toMatch(/50 µs.* 100 k\/s/);
  expect(overview.choice?.sentence).toContain('no other way was measured');
});

test('at a rate, the least total CPU time wins, and postMessage wins a tie', async () => {
  const record = await atRate('1k,10k', (rate) => ({
    'post-message': [20_000, 20_000],
    'pool()': rate === 1000 ? [20_000, 19_900] : [15_000, 5000],
    Piscina: [10_000, 50_000],
  }));
  expect(rowsOf(record)[4]).toMatch(/^pool\(\),15 µs,5\.0 µs,20 µs,/);
  expect(record.headline).toMatch(
    /1,000 requests per second, the total CPU time is about as.* 10,000 .* 2\.0x as high with postMessage/,
  );
  expect(advised(record)).toBe('pool()');
  expect(record.overview.choice?.sentence).toContain('With 1,000 requests per second, use postMessage.');
});

test('the pool is compared also if Piscina beats it', async () => {
  const record = await atRate('1k', () => ({
    'post-message': [20_000, 20_000],
    'pool()': [30_000, 30_000],
    Piscina: [10_000, 10_000],
  }));
  expect(record.headline).toMatch(/1\.5x as high with pool\(\).* 2\.0x as high with postMessage as with Piscina/);
  expect(advised(record)).toBe('Piscina');
});

test('a way that falls behind is not advised, however little CPU time it takes', async () => {
  const record = await atRate('10k', () => ({ Piscina: [10_000, 50_000] }));
  expect(advised(record)).toBe('Piscina');
  expect(record.headline).toContain('postMessage and pool() do not keep up');
  expect(rowsOf(record)[0]).toMatch(/saturated,saturated$/);
});

test('a way that falls behind is named beside the comparison of the others', async () => {
  const { headline } = await atRate('1k', () => ({ 'post-message': [1000, 1000], Piscina: [2000, 2000] }));
  expect(headline).toMatch(/2\.0x as high with Piscina.* pool\(\) does not keep up/);
});

test('if no way keeps up, none is advised', async () => {
  const { overview, headline } = await atRate('10k', () => ({}));
  expect(overview.choice).toBeUndefined();
  expect(headline).toContain('the highest rate was 5.0 k/s');
});

test('the table says if the replies could not be compared', async () => {
  const record = await atRate('10k', () => USUAL, { repliesVary: 1 });
  expect(JSON.stringify(record.overview.tables[0])).toContain('counted but not compared');
});

test.for([
  ['--threads', '4', /--param workers=N/],
  ['--pin', 'cores', /without pinning/],
] as const)('%s is rejected instead of ignored', async ([flag, value, reason]) => {
  await expect(plan(flag, value)).rejects.toThrow(reason);
});
