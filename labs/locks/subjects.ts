/** The locks that the sections pick, by what their descriptors say. */
import type { LockSpec } from '../../src/contract.ts';
import { isDefault } from '../../src/lab/conclude/usage.ts';
import { isObject, isSharedLock } from '../../src/lab/subject-predicates.ts';

/** One atomic exchange, no lock. */
export const isFloor = (lock: LockSpec): boolean => lock.control !== undefined;
/** Any lock but `mutex()`. */
export const isAlgorithm = (lock: LockSpec): boolean => isSharedLock(lock) && !isObject(lock);
/** The algorithm inside `mutex()`. */
export const isFutex = (lock: LockSpec): boolean => isAlgorithm(lock) && isDefault(lock);
/** The fixed baseline. A simulated machine cannot run `mutex()`. */
export const MUTEX = [isObject, isFutex];

export const isFifo = (lock: LockSpec): boolean => isAlgorithm(lock) && lock.fairness === 'fifo';
export const isUnfair = (lock: LockSpec): boolean => isAlgorithm(lock) && lock.fairness === 'none';
const spins = (lock: LockSpec): boolean => isAlgorithm(lock) && lock.waiting === 'spin';

export const spinsInOrder = (lock: LockSpec): boolean => isFifo(lock) && spins(lock);
export const parksInOrder = (lock: LockSpec): boolean => isFifo(lock) && !spins(lock);
export const parksOutOfOrder = (lock: LockSpec): boolean => isUnfair(lock) && !spins(lock);
/** Spins, then parks; keeps no queue and no owner. */
export const isPlainMutex = (lock: LockSpec): boolean => parksOutOfOrder(lock) && lock.abandon === undefined;
/** Its waiters poll less and less often. */
export const backsOff = (lock: LockSpec): boolean => isUnfair(lock) && lock.tunables !== undefined;
/** Spins on one word, with nothing to tune. */
export const isPlainSpinLock = (lock: LockSpec): boolean =>
  spins(lock) && lock.family === 'centralized' && lock.tunables === undefined;
