/** Message ports in the result of `setup`. A port cannot be cloned, so each is transferred to one thread. */

import { MessagePort } from 'node:worker_threads';
import { ownEntries } from '../io/own-data.ts';
import { ExplainedError } from '../io/reason.ts';

/** Where a port is. A structured clone of this and the data together keeps `holder` a part of the data. */
export interface PortPlace {
  readonly holder: object;
  readonly key: string;
}

/** A port as one thread receives it. */
export interface AssignedPort extends PortPlace {
  readonly owner: number;
  /** Only the owner gets it. */
  readonly port?: MessagePort;
}

/** A channel has two ends. */
export const MAX_PORT_THREADS = 2;

/** Returns the places of the ports in arrays and objects, in the order of their keys. */
export function findPorts(holder: unknown, seen: Set<unknown> = new Set()): PortPlace[] {
  if (typeof holder !== 'object' || holder === null || ArrayBuffer.isView(holder) || seen.has(holder)) return [];
  seen.add(holder);
  return ownEntries(holder).flatMap(([key, value]) =>
    value instanceof MessagePort ? { holder, key } : findPorts(value, seen),
  );
}

export function portsAt(places: readonly PortPlace[]): MessagePort[] {
  return [...new Set(places.map(({ holder, key }) => Reflect.get(holder, key)))];
}

/** Removes the ports from the data, and assigns them to the threads in turn. Returns a list for each thread. */
export function assignPorts(places: readonly PortPlace[], threads: number): AssignedPort[][] {
  const ports = portsAt(places);
  const assigned = places.map(({ holder, key }): AssignedPort => {
    const port = Reflect.get(holder, key);
    Reflect.set(holder, key, undefined);
    return { holder, key, port, owner: ports.indexOf(port) % threads };
  });
  return Array.from({ length: threads }, (_, thread) =>
    assigned.map(({ port, ...place }) => ({ ...place, ...(port && place.owner === thread && { port }) })),
  );
}

/** Puts this thread's ports back. Another thread's port may be destructured, but throws when it is used. */
export function restorePorts(assigned: readonly AssignedPort[]): void {
  for (const { holder, key, port, owner } of assigned) {
    const get = (): never => {
      throw new ExplainedError(
        `The port '${key}' belongs to thread ${owner}. Thread 0 gets the first port that setup() returns, and thread 1 the second`,
      );
    };
    Reflect.set(holder, key, port ?? new Proxy({}, { get }));
  }
}
