/** Makes the benchmark loops for a user's requests. */
import { join } from 'node:path';
import { MessageChannel } from 'node:worker_threads';
import type { CallSpec, Params, PeerConnection, ScenarioSpec } from '../../src/contract.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import type { FoundScenario } from '../../src/kernel/registry.ts';
import type { CallerSettings, Requests } from './caller.ts';
import closedLoop from './closed-loop.ts';
import openLoop, { type Connection } from './open-loop.ts';

/** The requests in flight may have so many bytes together. */
const MAX_BYTES_IN_FLIGHT = 2 ** 27;

export function closedLoopFor(name: string, requests: Requests): FoundScenario {
  const connect = (_way: CallSpec, params: Params): PeerConnection[] => [{ connection: settingsFor(requests, params) }];
  return found('closed-loop.ts', { ...closedLoop, name, connect });
}

export function openLoopFor(name: string, requests: Requests): FoundScenario {
  const connect = (_way: CallSpec, params: Params): PeerConnection[] => {
    const { port1, port2 } = new MessageChannel();
    const ends: Connection[] = [{ port: port1, settings: settingsFor(requests, params) }, { port: port2 }];
    return ends.map((connection) => ({ connection, transfer: [connection.port] }));
  };
  return found('open-loop.ts', { ...openLoop, name, connect });
}

function settingsFor({ prepared, shape, reply }: Requests, { workers }: Params): CallerSettings {
  const maxInFlight = Math.ceil(MAX_BYTES_IN_FLIGHT / (shape.meanBytes + (shape.meanSurplusBytes ?? 0)));
  return { prepared, shape, reply, workers, maxInFlight };
}

function found(file: string, spec: ScenarioSpec<CallSpec>): FoundScenario {
  return { path: join(PROJECT, 'bench/requests', file), spec };
}
