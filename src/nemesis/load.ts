/** Loads a protocol or a node program from a file that may be the user's own, and checks its shape. */
import { pathToFileURL } from 'node:url';
import { FaultyFile, faultIn } from '../course/fault-in.ts';
import '../kernel/loader/hooks.mjs';
import type { NodeProgram } from '../net/program.ts';
import { valueText } from '../net/words.ts';
import type { Consistency } from '../replication/consistency.ts';
import { FAULT_KINDS } from '../replication/nemesis.ts';
import { OUTAGES } from '../replication/outage.ts';
import type { Protocol } from '../replication/protocol.ts';

const CONSISTENCIES: readonly Consistency[] = ['linearizable', 'sequential', 'eventual'];

export async function defaultExportOf(path: string): Promise<unknown> {
  return (await import(pathToFileURL(path).href)).default;
}

export function isNodeProgram(exported: unknown): exported is NodeProgram {
  const { init, onMessage } = (exported ?? {}) as Partial<NodeProgram>;
  return typeof init === 'function' && typeof onMessage === 'function';
}

/** @throws FaultyFile if a field that a run needs is missing or wrong. */
export function asProtocol(path: string, exported: unknown): Protocol {
  const {
    program,
    consistency,
    tolerates,
    availableDuring = [],
    maxDown,
    workload,
  } = (exported ?? {}) as Partial<Protocol>;
  const reject = (sentence: string): never => {
    throw new FaultyFile(path, null, sentence);
  };
  if (typeof program !== 'function')
    reject('the default export is not a protocol. Export { consistency, tolerates, program: (setting) => … }.');
  if (!CONSISTENCIES.includes(consistency!))
    reject(`expected consistency to be one of ${CONSISTENCIES.join(', ')}, found ${valueText(consistency)}.`);
  if (!Array.isArray(tolerates) || !tolerates.every((kind) => FAULT_KINDS.includes(kind)))
    reject(`expected tolerates to be a list of ${FAULT_KINDS.join(', ')}, found ${valueText(tolerates)}.`);
  if (!Array.isArray(availableDuring) || !availableDuring.every((kind) => OUTAGES.includes(kind)))
    reject(`expected availableDuring to be a list of ${OUTAGES.join(', ')}, found ${valueText(availableDuring)}.`);
  if (maxDown !== undefined && typeof maxDown !== 'function')
    reject(`expected maxDown to be a function, such as (replicas) => 1, found ${valueText(maxDown)}.`);
  if (consistency === 'eventual' && !workload?.operations?.every((type) => type === 'read' || type === 'write'))
    reject(
      "eventual consistency is checked for reads and writes only. Add workload: { operations: ['read', 'write'] }.",
    );
  return exported as Protocol;
}

/** What a file has thrown, with its name and, if the stack or a syntax error shows it, the line. */
export function errorText(path: string, error: unknown): string {
  const { message, stack = '' } = Object(error) as Error;
  const line = stack.startsWith(`${pathToFileURL(path).href}:`) ? /:(\d+)\n/.exec(stack)?.[1] : undefined;
  return (faultIn(path, error) ?? new FaultyFile(path, line ? Number(line) : null, message)).message;
}
