/** Input that is far too large gets a message that names the limit. */
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { Header } from 'tar';
import { expect, test } from 'vitest';
import { ZipFile } from 'yazl';
import { requireFewSwept } from '../../src/cli/lab/workload.ts';
import { handedIn } from '../../src/compare/collect/handed-in.ts';
import { tarEntries } from '../../src/compare/collect/tar-entries.ts';
import { readHosts } from '../../src/compare/fleet/hosts.ts';
import { parseJson } from '../../src/io/json.ts';
import { readText } from '../../src/io/user-file.ts';
import { namedFiles } from '../../src/kernel/registry.ts';
import { readLatencyCsv } from '../../src/results/format/latency-csv.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { findModule } from '../../src/user-modules/inspect.ts';
import { inspectScenarios } from '../../src/user-modules/shape.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const MIB = 2 ** 20;

function fileWith(name: string, content: string | Buffer): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, content);
  return path;
}

function fileOfSize(name: string, bytes: number): string {
  const path = fileWith(name, '');
  truncateSync(path, bytes);
  return path;
}

function tarHeader(path: string, size: number): Buffer {
  const block = Buffer.alloc(512);
  new Header({ path, size, type: 'File' }).encode(block);
  return block;
}

function zipOf(files: Readonly<Record<string, Buffer>>): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files)) zip.addBuffer(content, name);
  zip.end();
  return buffer(zip.outputStream);
}

async function contentsOf(path: string): Promise<string[]> {
  const files = await Array.fromAsync(handedIn(path));
  return files.map(({ content }) => (content instanceof Error ? content.message : content.toString()));
}

test('texts and modules', async () => {
  expect(() => readText(fileOfSize('README.md', 33 * MIB))).toThrow('33 MiB where the limit is 32 MiB');
  await expect(findModule(fileOfSize('rows.mjs', 33 * MIB))).rejects.toThrow('the limit is 32 MiB');
  await expect(namedFiles(fileOfSize('lock.ts', 2 * MIB))).rejects.toThrow('the limit is 1 MiB');
  expect(() => readHosts(fileWith('hosts.txt', 'n1\n'.repeat(10_001)))).toThrow('limit of 10,000 lines');
});

test('JSON, whose strings do not count', () => {
  const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);
  expect(parseJson(nested(100))).toHaveLength(1);
  expect(() => parseJson(nested(101))).toThrow('limit of 100 levels of nesting');
  expect(parseJson(`"\\"${nested(101)}"`)).toBe(`"${nested(101)}`);
  expect(() => parseJson(`[${'0,'.repeat(1_000_000)}0]`)).toThrow('limit of 1,000,000 entries');
  expect(() => parseJson(`[${`[${'[],'.repeat(500_000)}0],`.repeat(20)}0]`)).toThrow(
    'limit of 10,000,000 objects and arrays',
  );
});

test('cases and runs', () => {
  const cells = { schema: 'lab-result', schemaVersion: '1.0', cells: Array(100_001).fill(0) };
  expect(() => readResults(JSON.stringify(cells))).toThrow('at most 100000 cells');
  const runs = { schema: 'suite-result', schemaVersion: '1.0', runs: Array(1001).fill(0) };
  expect(() => readResults(JSON.stringify(runs))).toThrow('at most 1000 runs');
});

test.for([
  ['limit of 2,048 CPUs', '50,'.repeat(3000)],
  ['limit of 100,000 lines', '50\n'.repeat(100_001)],
  ['limit of 100,000 characters in a line', '50,'.repeat(40_000)],
])('a latency matrix has a %s', ([limit, text]) => {
  expect(() => readLatencyCsv(Buffer.from(text))).toThrow(limit);
});

test('a sweep', () => {
  const sweep = (length: number) => new Map(['a', 'b'].map((name) => [name, Array.from({ length }, (_, at) => at)]));
  expect(() => requireFewSwept(sweep(45))).not.toThrow();
  expect(() => requireFewSwept(sweep(45), 100)).toThrow('202500 cases, and the limit is 50000');
  expect(() => requireFewSwept(sweep(901))).toThrow('811801 combinations of a and b, and the limit is 2048');
});

test('scenarios', () => {
  const exports = Array.from({ length: 1001 }, (_, at) => [`row${at}`, { setup() {}, threads: [() => at] }]);
  const complaints = [expect.stringContaining('1001 scenarios, and the limit is 1000')];
  expect(inspectScenarios(Object.fromEntries(exports))).toEqual({ complaints });
});

test('a tar file is unpacked only as far as its entries are taken', () => {
  const entry = (name: string): Buffer[] => [tarHeader(name, MIB), Buffer.alloc(MIB)];
  const asked: string[] = [];
  const entries = tarEntries(Buffer.concat(['a', 'b', 'c'].flatMap(entry)), ({ path }) => asked.push(path) > 0);
  expect(entries.next().value).toMatchObject({ path: 'a', bytes: { length: MIB } });
  expect(asked).not.toContain('c');
});

test("an archive that unpacks to too much does not cost the other students' files", async () => {
  const tooLarge = (gib: number): Buffer => gzipSync(tarHeader('core.txt', gib * 1024 * MIB + 1));
  expect(await contentsOf(fileWith('class.tgz', tooLarge(4)))).toEqual([expect.stringContaining('limit of 4 GiB')]);
  const zip = await zipOf({ 'ann.tgz': tooLarge(1), 'bob.json': Buffer.from('{}') });
  expect(await contentsOf(fileWith('class.zip', zip))).toEqual([expect.stringContaining('limit of 1 GiB'), '{}']);
});

test('archives in each other', async () => {
  let zip = await zipOf({ 'run.json': Buffer.from('{}') });
  for (let depth = 1; depth < 4; depth++) zip = await zipOf({ 'inner.zip': zip });
  expect(await contentsOf(fileWith('four.zip', zip))).toEqual(['{}']);
  const five = fileWith('five.zip', await zipOf({ 'inner.zip': zip }));
  expect(await contentsOf(five)).toEqual(['more than the limit of 4 archives in each other']);
});
