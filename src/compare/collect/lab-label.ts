import type { LabResult } from '../../results/format/schema.ts';

/** Returns the name under which a run is collected. All files of scenarios share one lab name, so their titles tell them apart. */
export function labLabel({ lab }: LabResult): string {
  return lab.heading?.title ?? lab.name;
}
