/** How many requests met a slow reply, and how many should: one is enough to make a request slow. */
import type { Interval } from '../../stats/interval.ts';
import { wilsonInterval } from '../../stats/wilson.ts';
import type { Cell } from '../format/schema.ts';

export interface SlowRequests {
  readonly requests: number;
  /** The share of them that was slow. */
  readonly measured: Interval;
  /** 1 - (1 - p)ⁿ, if the fraction p of all replies is slow and a request needs n. */
  readonly expected: number;
}

/** `null`: the cell did not count them, or had no request. */
export function slowRequests({ params, trials }: Cell): SlowRequests | null {
  const counted = trials.filter(({ figures }) => figures?.slow !== undefined);
  const requests = counted.reduce((sum, { ops }) => sum + ops, 0);
  if (requests === 0) return null;
  const slow = counted.reduce((sum, { figures }) => sum + (figures?.slow ?? 0), 0);
  return { requests, measured: wilsonInterval(slow, requests), expected: slowShare(params, params.servers) };
}

export function slowShare({ slowPercent }: Cell['params'], servers: number): number {
  return 1 - (1 - slowPercent / 100) ** servers;
}
