/** The id of the section that holds the oversubscribed cells of `section` where these ran on two CPUs of a larger machine. */
export function crowdedId(section: string): string {
  return `${section}-crowded`;
}

/** Ends the title of a section whose cells ran on two CPUs of a larger machine. */
export const ON_TWO_CPUS = ', on 2 CPUs';
