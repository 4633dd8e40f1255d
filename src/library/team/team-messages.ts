/** What a team's caller and its threads send each other. */
import type { MessagePort, ResourceLimits } from 'node:worker_threads';
import type { EndLink } from '../threads/end-link.ts';
import type { Pinning } from '../threads/pinning.ts';
import type { Packed } from '../values/notes.ts';
import type { PostedData } from './data-copy.ts';
import type { TeamMemory } from './loop.ts';
import type { Scope } from './team-data.ts';

/** A key of the environment data: the thread belongs to a team. */
export const IN_TEAM = 'crosscore.team';

export interface Start {
  readonly module: string;
  readonly memory: TeamMemory;
  readonly pin: Pinning | undefined;
  /** To the caller. It carries `DataUpdate`s to a member, its `Report`s back, and a supervisor's `Ending`s. */
  readonly port: MessagePort;
}

export interface SupervisorStart extends Start {
  /** The URL of team-worker.ts. */
  readonly entry: string;
  readonly resourceLimits: ResourceLimits | undefined;
  readonly memberPorts: readonly MessagePort[];
  readonly ends: readonly EndLink[];
}

export interface MemberStart extends Start {
  readonly self: number;
  readonly end: EndLink;
}

/** Without `copy`: the loop has ended, and the team's data applies again. */
export interface DataUpdate {
  readonly scope: Scope;
  readonly copy: PostedData | undefined;
}

/** What a function has returned for a block of `collect`, or has thrown. */
export type Report = { readonly block: number; readonly result: Packed } | { readonly error: Packed };

export interface Ending {
  readonly exitCode: number;
  readonly cause: Packed | undefined;
}

/** The names of the functions that a member has found, or why it has ended. */
export type Started = readonly string[] | Ending;
