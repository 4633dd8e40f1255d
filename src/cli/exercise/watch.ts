import { once } from 'node:events';
import { unwatchFile, watchFile } from 'node:fs';
import { toCaller } from '../terminal/caller-folder.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';

/** Editors replace files, and some file systems report no changes: looking at the time works everywhere. */
const INTERVAL_MS = 200;

/** Runs `body` now and after each save, which also ends one that still runs. Returns only through an interrupt. */
export async function onEachSave(
  output: Output,
  path: string,
  body: (signal: AbortSignal) => Promise<unknown>,
): Promise<never> {
  for (;;) {
    const saved = new AbortController();
    watchFile(path, { interval: INTERVAL_MS }, () => saved.abort());
    await body(saved.signal);
    if (!saved.signal.aborted) {
      output.line();
      paragraph(output, `Waiting until you save ${toCaller(path)}. Ctrl-C ends.`);
      await once(saved.signal, 'abort');
    }
    unwatchFile(path);
    output.line();
  }
}
