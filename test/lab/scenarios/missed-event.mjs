import { EventEmitter, once } from 'node:events';

export const a = { setup: () => 0, threads: [() => 1, () => once(new EventEmitter(), 'missed')] };
export const b = { ...a, params: { mode: ['fast'] } };
