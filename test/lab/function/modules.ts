import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished } from 'vitest';
import { startProbed } from '../../../src/lab/function/function-process.ts';
import type { Probe, ProbeOptions } from '../../../src/lab/function/protocol.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { TIMEOUT_MS } from '../../timeout.ts';

export const ITEMS = 'export const items = [1, 2, 3, 4, 5, 6, 7, 8];';
export const TIMEOUT_S = Math.ceil(TIMEOUT_MS / 1000);

export const PROBE: Probe = {
  exportName: 'default',
  isProperty: false,
  hash: '0123456789abcdef',
  items: 1000,
  measuredItems: 1000,
  loadMs: 1,
  passMs: 10,
  copyMs: 0.1,
  isAsync: false,
  isNumeric: false,
  isDeterministic: true,
  dependsOnEarlierCalls: false,
  mutatesItems: false,
  returnsNothing: false,
  sharesMemory: false,
  cache: null,
  overlap: null,
  payload: { side: 'items', content: 'objects' },
  alteredItem: null,
  alteredResult: null,
};

/** Probes the first of the files, or a module with this text. Its process ends with the test. */
export async function probed(
  source: string | Readonly<Record<string, string>>,
  { timeoutS = TIMEOUT_S, ...options }: Partial<ProbeOptions> & { timeoutS?: number } = {},
) {
  const files = typeof source === 'string' ? { 'work.mjs': source } : source;
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  const url = pathToFileURL(join(folder, Object.keys(files)[0])).href;
  const usual = { url, exportName: null, threads: 2, passMs: 1e9, budgetMs: 1e9 };
  const started = await startProbed(folder, { ...usual, ...options }, timeoutS);
  onTestFinished(() => started.child.close());
  return { ...started, folder };
}
