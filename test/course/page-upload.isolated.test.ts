/** Loading a download asks before it replaces any code that differs. */
import { strToU8, zipSync } from 'fflate';
import { beforeEach, expect, test, vi } from 'vitest';
import type { CourseData } from '../../src/course/browser/data.ts';
import { store } from '../../src/course/browser/page/store.ts';
import { upload } from '../../src/course/browser/page/upload.ts';
import { workOn } from '../../src/course/browser/page/work.ts';

// Without a browser's storage, the store keeps the work in memory.
const confirm = vi.hoisted(() => {
  const asked = vi.fn();
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('localStorage', undefined);
  vi.stubGlobal('confirm', asked);
  return asked;
});

const COURSE = { exercises: [], fileNames: { '0.1': '0.1-a', '0.2': '0.2-b' } } as unknown as CourseData;
const texts = (): string[] => ['0.1', '0.2'].map((id) => workOn(id, []).text);

function downloadOf(first: string, state = {}): File {
  const zip = zipSync({
    'workspace/0.1-a.ts': strToU8(first),
    'workspace/0.2-b.ts': strToU8('loaded'),
    'workspace/page.json': strToU8(JSON.stringify(state)),
  });
  return new File([zip as Uint8Array<ArrayBuffer>], 'answers.zip');
}

beforeEach(() => {
  confirm.mockReset();
  store.clear();
  workOn('0.1', []).text = 'passed';
  workOn('0.1', []).keep('passed', 'passed');
  workOn('0.2', []).text = 'started';
});

test.for([
  [false, ['passed', 'started']],
  [true, ['older', 'loaded']],
] as const)('the answer %s leaves the code %j, and the rest is loaded', async ([answer, expected]) => {
  confirm.mockReturnValue(answer);
  await upload([downloadOf('older', { 'hints/0.1': '2' })], COURSE);
  expect(confirm).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/0\.1 and 0\.2 .* for 0\.1 has passed/));
  expect([texts(), workOn('0.1', []).hints]).toEqual([expected, 2]);
});

test('it also asks if the code has changed since it passed', async () => {
  workOn('0.1', []).text = 'changed';
  await upload([downloadOf('passed')], COURSE);
  expect(confirm).toHaveBeenCalledExactlyOnceWith(expect.not.stringContaining('has passed'));
  expect(texts()).toEqual(['changed', 'started']);
});

test('nothing is asked about code that is the same, or that is still the stub', async () => {
  const exercises = [{ id: '0.2', stub: 'started' }];
  await upload([downloadOf('passed')], { ...COURSE, exercises } as unknown as CourseData);
  expect(confirm).not.toHaveBeenCalled();
  expect(texts()).toEqual(['passed', 'loaded']);
});

test('of two downloads that are loaded together, the second asks too', async () => {
  store.clear();
  confirm.mockReturnValue(false);
  await upload([downloadOf('passed'), downloadOf('older')], COURSE);
  expect(texts()).toEqual(['passed', 'loaded']);
});
