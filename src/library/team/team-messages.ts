/** What a team's caller and its threads send each other. */
import type { MessagePort, ResourceLimits } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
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
  /** For `exitAfter`. All members share the word. */
  readonly closeTimeoutMs: number;
  readonly keptAliveBy: Words;
  /** To the caller. It carries `DataUpdate`s to a member, its `Report`s back, and a supervisor's `Ending`s. */
  readonly port: MessagePort;
}

export interface SupervisorStart extends Start {
  /** The URL of team-worker.ts. */
  readonly entry: string;
  readonly resourceLimits: ResourceLimits | undefined;
  readonly memberPorts: readonly MessagePort[];
}

export interface MemberStart extends Start {
  readonly self: number;
}

/** Without `copy`: the loop has ended, and the team's data applies again. */
export interface DataUpdate {
  readonly scope: Scope;
  readonly copy: PostedData | undefined;
}

/** It takes the place of an update: the member is to exit once its event loop is empty. */
export const END = 'end';

/** What a function has returned for a block of `collect`, or has thrown. */
export type Report = { readonly block: number; readonly result: Packed } | { readonly error: Packed };

export interface Ending {
  readonly exitCode: number;
  readonly cause: Packed | undefined;
}

/** The names of the functions that a member has found, or why it has ended. */
export type Started = readonly string[] | Ending;
