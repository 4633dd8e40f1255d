/** A user's rows that own a port or a file. */
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchOpenFiles } from '../../../src/lab/measure/open-files.ts';
import { runPlan } from '../../../src/lab/measure/run.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { measureRows, planRows } from './measure-rows.ts';

const listsOpenFiles = ['linux', 'darwin'].includes(process.platform);

/** Listens on a port, or on any free one, and releases it. */
async function tryPort(wanted: number = 0): Promise<number> {
  const server = createServer().listen(wanted, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function save(port: number, text: string): string {
  const header = `import { once } from 'node:events';
    import { createServer } from 'node:net';
    const start = () => createServer().listen(${port}, '127.0.0.1');
    const listen = () => once(start(), 'listening');
    const row = (call) => ({ setup: () => 0, threads: [call] });`;
  return join(temporaryFolder({ 'rows.js': header + text }), 'rows.js');
}

test.for([
  { call: 'server ??= listen()', runs: 2, visits: 2 },
  { call: 'server ??= listen()', runs: 1, visits: 1 },
  { call: '1', runs: 2, visits: listsOpenFiles ? 1 : 2 },
])(
  'a row gives up its threads between blocks only if another run may need its port: %j',
  async ({ call, runs, visits }) => {
    const port = await tryPort();
    const file = save(port, `let server; export default row(() => ${call});`);
    const { plan, settings } = await planRows(file, '--threads', '1', '--section', 'calls');
    const block = async (): Promise<number> => {
      if (runs > 1) await tryPort(port);
      return runs;
    };
    const brief = { ...settings, blocks: 2, blocksPerVisit: 2, mostWarmupTrials: 2 };
    const [run] = await runPlan(
      plan,
      new Map(),
      brief,
      1,
      { block, visit() {}, trial() {} },
      new AbortController().signal,
    );
    expect(run).toMatchObject({ error: null, visits });
  },
);

test('a file, which may be locked, counts only if it is left open', () => {
  const hasOpenedFiles = watchOpenFiles();
  closeSync(openSync(import.meta.filename, 'r'));
  expect(hasOpenedFiles()).toBe(!listsOpenFiles);
  const descriptor = openSync(import.meta.filename, 'r');
  onTestFinished(() => closeSync(descriptor));
  expect(hasOpenedFiles()).toBe(true);
});

test('a file whose second copy cannot load fails its row with the reason', async () => {
  const file = save(await tryPort(), 'await listen(); export const a = row(() => 1);');
  const { a } = await measureRows(file, '--threads', '1', '--section', 'calls');
  expect(a.error).toMatch(/EADDRINUSE.*thread loads rows\.js/);
});

test('a server that nothing awaits fails its row with the same reason', async () => {
  const file = save(await tryPort(), 'start(); export const a = row(() => 1);');
  const { a } = await measureRows(file, '--threads', '1', '--section', 'calls');
  expect(a.error).toMatch(/EADDRINUSE.*thread loads/);
});
