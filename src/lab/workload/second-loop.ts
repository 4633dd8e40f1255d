/** A section may repeat its cases in a second benchmark loop, for values that its own loop cannot measure. */
import type { SectionSpec } from '../spec.ts';

/** Returns the section that repeats the cases, or nothing if this one has no second loop. */
export function secondLoopSection(section: SectionSpec): SectionSpec | undefined {
  const { secondLoop, ...workload } = section.workload ?? {};
  if (secondLoop === undefined) return undefined;
  const { name, table, ...loop } = secondLoop;
  const { id, title, kind, subjects, backends, sweep, crowds } = section;
  return {
    ...loop,
    id: `${id}-${loop.scenario}`,
    title: `${title}, ${name}`,
    kind,
    subjects,
    ...(backends && { backends }),
    ...(sweep && { sweep }),
    ...(crowds && { crowds }),
    secondLoopName: name,
    workload: { ...workload, table, takeaways: loop.takeaways ?? [] },
  };
}
