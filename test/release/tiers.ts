/** Divides the costly compatibility tests between the tiers of CI. Each case is in exactly one. */

export type Tier = 'default' | 'deep';

/** The default tier gets the oldest and the newest of these releases, and the deep tier those between. */
export function inTier(tier: Tier, releases: readonly string[]): string[] {
  const between = releases.slice(1, -1);
  return tier === 'deep' ? between : releases.filter((release) => !between.includes(release));
}
