/** A longer run: SOAK_SECONDS=600 npx vitest run test/library/soak */
import { test } from 'vitest';
import { TIMEOUT_MS } from '../timeout.ts';
import { inProcess } from './in-process.ts';

const SECONDS = Number(process.env.SOAK_SECONDS || 4);
const SEED = Number(process.env.SEED ?? Date.now() % 1_000_000);

if (!(SECONDS > 0 && Number.isFinite(SECONDS)))
  throw new Error(`Expected SOAK_SECONDS to be a positive number, found '${process.env.SOAK_SECONDS}'.`);

const timeout = 1000 * SECONDS + TIMEOUT_MS;

test(`with random aborts, timeouts, closes and kills, nothing is lost, hangs or leaks (SEED=${SEED})`, {
  timeout: timeout + 10_000,
}, async () => {
  await inProcess(new URL('./soak/soak.ts', import.meta.url), 'soak', [SECONDS, SEED], timeout);
});
