/**
 * Stands in for the user's file in a way's workers, which could not load all of TypeScript by themselves. It is plain JavaScript,
 * so that they need not start the type stripper.
 */
import { getEnvironmentData } from 'node:worker_threads';
import { useSources } from '../../src/kernel/loader/hooks.mjs';

/** The caller has set it in program.ts. */
const { file, sources } = getEnvironmentData('crosscore.requests');
useSources(sources);
const { loadInWorker } = await import('../../src/user-modules/connection.ts');

export const { reply } = (await loadInWorker(file)).exports;
