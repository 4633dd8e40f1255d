/** The text of a schedule: what identifies the program, then one byte per choice. */

/** The schedule to replay is malformed or belongs to other sources. */
export class ScheduleError extends Error {
  override name = 'ScheduleError';
}

/** @param identity as in prepared.ts. */
export function scheduleText(path: readonly number[], identity: string): string {
  const bytes = btoa(path.map((choice) => String.fromCharCode(choice)).join(''));
  return `${identity}.${bytes.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

export function isSchedule(text: string): boolean {
  return /^[0-9a-f]{12}\.[\w-]*$/.test(text) && text.split('.')[1].length % 4 !== 1;
}

/** @throws ScheduleError if the text is no schedule. */
export function readSchedule(text: string): { readonly identity: string; readonly path: readonly number[] } {
  if (!isSchedule(text))
    throw new ScheduleError(
      `Expected a schedule like 0123456789ab.AAEB, found '${text}': copy it from the last line of the failure.`,
    );
  const [identity, choices] = text.split('.');
  const bytes = atob(choices.replaceAll('-', '+').replaceAll('_', '/'));
  return { identity, path: [...bytes].map((byte) => byte.charCodeAt(0)).filter((choice) => choice < 32) };
}
