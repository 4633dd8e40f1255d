import type { KernelRequest } from '../../kernel/sources.ts';
import { plannedKernels } from '../../lab/measure/compile-plan.ts';
import { WAITING_LOOPS } from '../../simulate/waiting-costs.ts';

/** What the labs, and `npm run calibrate`, need on any machine. */
export async function kernelsOfLabs(): Promise<KernelRequest[]> {
  return [...(await plannedKernels()), WAITING_LOOPS];
}
