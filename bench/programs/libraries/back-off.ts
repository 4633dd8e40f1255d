import { pause } from '../../../src/atomics/pause.ts';

/** Between two polls of a ring that cannot block. */
export function backOff(): void {
  for (let i = 0; i < 32; i++) pause();
}
