import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect } from 'node:util';
import { sourcePath } from '../io/paths.mjs';
import type { FoundSubject } from '../kernel/registry.ts';
import type { Draft, Planned, PlanPrograms } from './plan.ts';
import { driver } from './programs/_drivers.ts';

/**
 * The programs that src/check/programs/<kind>.ts plans for `subject`, or a sentence that says why there are none.
 *
 * @throws Error if the kind has no programs.
 */
export async function programsFor(subject: FoundSubject): Promise<readonly Planned[] | string> {
  if (subject.spec.peer) return 'Its state is not in shared memory, so the model checker cannot see it.';
  const path = join(sourcePath(import.meta.dirname), 'programs', `${subject.spec.kind}.ts`);
  if (!existsSync(path)) throw new Error(`There are no programs for the kind ${subject.spec.kind}. Write ${path}.`);
  const { default: plan } = (await import(pathToFileURL(path).href)) as { default: PlanPrograms };
  const drafts = plan(subject);
  return typeof drafts === 'string' ? drafts : drafts.map((draft) => complete(subject, draft));
}

/** Returns a field with its value, as in `progress: 'lock-free'`. */
export function entryText(spec: FoundSubject['spec'], field: string): string {
  return `${field}: ${inspect(Reflect.get(spec, field))}`;
}

/** Adds what a draft leaves out. */
function complete({ path, spec }: FoundSubject, { program, claimedBy, ...judged }: Draft): Planned {
  // With spurious wake-ups, threads would never stay asleep.
  const maySleep = 'waiting' in spec && spec.waiting !== 'spin' && !judged.expects?.includes('deadlock');
  const field = claimedBy ?? (judged.lockFree && spec.progress !== 'blocking' ? 'progress' : undefined);
  return {
    demands: 'exhaustive',
    expects: [],
    ...(maySleep && { spurious: true }),
    ...judged,
    ...(field !== undefined && { claim: entryText(spec, field) }),
    program: { privateWords: 0, ...program, driver: driver(program.driver ?? spec.kind), subject: path },
  };
}
