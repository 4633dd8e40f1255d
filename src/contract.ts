/**
 * Types of subjects and scenarios; the spec of each kind is in contracts/.
 *
 * A subject is one algorithm in one file of the kernel dialect (docs/reference/dialect.md): plain functions over `words`
 * and 32-bit integers, run in JavaScript and compiled to WebAssembly from the same source.
 */
export type * from './contracts/any-subject.ts';
export type * from './contracts/calls.ts';
export type * from './contracts/delegation.ts';
export type * from './contracts/dispatch.ts';
export type * from './contracts/litmus.ts';
export type * from './contracts/locks.ts';
export type * from './contracts/messages.ts';
export type * from './contracts/probes.ts';
export type * from './contracts/requests.ts';
export type * from './contracts/rings.ts';
export type * from './contracts/scenario.ts';
export type * from './contracts/shared-values.ts';
export type * from './contracts/structures.ts';
export type * from './contracts/subject.ts';
export type * from './contracts/synchronizers.ts';
