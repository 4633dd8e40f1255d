/** Writes the page and the trace of a profile. */

import { basename, join } from 'node:path';
import { publicArgument } from '../../io/public-text.ts';
import { WriteFailed, writeWhole } from '../../io/write.ts';
import { writePage } from '../../io/write-page.ts';
import { createRunId } from '../../lab/measure/run-id.ts';
import type { Timeline } from '../../profile/analyse/timeline.ts';
import type { ProgramProfile } from '../../profile/profile.ts';
import { commandOf, renderProfile } from '../../profile/report/page.ts';
import { traceChunks } from '../../profile/report/trace.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';

type Files = Record<'page' | 'trace', string | null>;

/** Returns what `--json` prints. That text is saved and shared, so it has the class of a thread's error, but not its message. */
export function profileJson(profile: ProgramProfile, files: Files): string {
  const { command, hang } = profile;
  const threads = hang?.threads.map((thread) => {
    const { status } = thread;
    return status.type === 'ended' ? { ...thread, status: { ...status, error: status.errorClass } } : thread;
  });
  return JSON.stringify({
    ...profile,
    command: command.map(publicArgument),
    hang: hang && { ...hang, threads },
    files,
  });
}

/** The screen is already printed, so a file that cannot be written costs nothing else. */
export function save(output: Output, folder: string, profile: ProgramProfile, timeline: Timeline | null): Files {
  const files: Files = { page: null, trace: null };
  if (timeline === null && !profile.hang?.threads.length) return files;
  const id = createRunId();
  const [page, trace] = [join(folder, `${id}.html`), join(folder, `${id}.trace.json`)];
  try {
    writePage(page, renderProfile(profile, timeline, basename(trace)));
    files.page = page;
    output.line(`Page:  ${toCaller(page)}`);
    if (timeline === null) return files;
    writeWhole(trace, traceChunks(timeline, commandOf(profile)));
    files.trace = trace;
    output.line(`Trace: ${toCaller(trace)}`);
  } catch (error) {
    if (!(error instanceof WriteFailed)) throw error;
    paragraph(output, error.message);
  }
  return files;
}
