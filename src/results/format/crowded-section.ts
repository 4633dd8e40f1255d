/** The id of the section that holds the oversubscribed cells of `section` where these ran on two CPUs of a larger machine. */
export function crowdedId(section: string): string {
  return `${section}-crowded`;
}

/** Ends the title of a section whose cells ran on two CPUs of a larger machine. */
export const ON_TWO_CPUS = ', on 2 CPUs';

/** The title of the section that `crowdedId` names. */
export function crowdedTitle(title: string): string {
  return `${title}: oversubscribed on 2 CPUs`;
}
