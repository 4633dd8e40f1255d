/** `crosscore`: what threads share, as objects that know how to wait. */

export { type Channel, type ChannelOptions, channel, type SendManyOptions } from './channels/channel.ts';
export type { StreamOptions, WebStreamOptions } from './channels/channel-streams.ts';
export type { ErrorCode } from './memory/errors.ts';
export { open } from './open.ts';
export {
  type BroadcastOptions,
  type CloseOptions,
  type MapIntoOptions,
  type MapOptions,
  type NumericArray,
  type Pool,
  type PoolModule,
  type PoolOptions,
  pool,
  type RunOptions,
} from './pool/pool.ts';
export { transfer } from './pool/transfer.ts';
export { Closed } from './queues/closed.ts';
export type { QueueOptions } from './queues/endpoints.ts';
export type { Fields, FieldType, FieldValues, RecordOf, ScalarType } from './queues/fields.ts';
export { type Selectable, type Selected, select } from './queues/select.ts';
export { type Ring, type RingOptions, ring } from './rings/ring.ts';
export type { PushManyOptions } from './rings/ring-base.ts';
export type { ArrayType, TypedArray } from './rings/slots.ts';
export type { BatchOf, Slot, TypedRing, TypedRingOptions } from './rings/typed-ring.ts';
export { type Barrier, type BarrierOptions, barrier } from './synchronizers/barrier.ts';
export { type Condition, condition } from './synchronizers/condition.ts';
export { type Counter, type CounterOptions, counter } from './synchronizers/counter.ts';
export { type Latch, latch } from './synchronizers/latch.ts';
export { type Mutex, type MutexOptions, mutex } from './synchronizers/mutex.ts';
export { type Once, once } from './synchronizers/once.ts';
export { type RwLock, rwlock } from './synchronizers/rwlock.ts';
export type { Guard, GuardPromise, Section } from './synchronizers/section.ts';
export { type Semaphore, semaphore } from './synchronizers/semaphore.ts';
export type { AsyncLoopOptions, LoopOptions } from './team/loop-options.ts';
export { type Team, type TeamOptions, team } from './team/team.ts';
export type { AwaitOptions } from './waiting/limits.ts';
