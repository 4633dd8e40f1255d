import type { LabResult } from './schema.ts';

type Identity = Pick<LabResult['machine'], 'id' | 'profile'> & { readonly topology: { readonly source: string } };

/**
 * Equal for results of the same machine. Machines cloned from one image share an id, so the profile counts as well; it is
 * all that a simulated machine has. `null`: the machine has no id and cannot be recognized.
 */
export function machineKey({ id, profile, topology }: Identity): string | null {
  if (topology.source === 'synthetic') return profile;
  return id === null ? null : `${id} ${profile}`;
}

/** The profile that releases up to 0.3.0, which read no topology on Windows and macOS, give the same machine there. */
export function withoutTopology(profile: string): string {
  return profile.replace(/\|\d+c(\d+t)\|L3:.*$/, '|?c$1|L3:-|numa:?|bare');
}
