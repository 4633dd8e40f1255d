/** The entry point of a worker that loads a user's file. It runs the module whose URL is `workerData.entry`. */
import { workerData } from 'node:worker_threads';
import './real-globals.ts';

await import(workerData.entry);
