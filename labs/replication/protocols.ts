/** The protocols of src/replication as subjects of the lab, and the workload that they all get. */
import type { CallSpec } from '../../src/contract.ts';
import type { FoundSubject } from '../../src/kernel/registry.ts';
import type { Workload } from '../../src/replication/client.ts';
import { findProtocols } from '../../src/replication/find.ts';
import type { Protocol } from '../../src/replication/protocol.ts';

export const REPLICAS = 3;

/** The most log entries in one message. */
export const MAX_BATCH = 256;

export interface ProtocolSubject extends CallSpec {
  readonly protocol: Protocol;
}

export const PROTOCOLS: readonly FoundSubject<ProtocolSubject>[] = (await findProtocols()).map(
  ({ path, protocol }) => ({
    path,
    spec: {
      ...{ kind: 'call', callee: 'other-thread', progress: 'blocking', backends: ['js'], protocol },
      ...{ name: protocol.name, title: protocol.title, family: protocol.consistency, useWhen: 'a node may fail' },
      restrictions: protocol.omits.map((part) => `without ${part}`),
      ...{ sources: [], layout: {}, freeRunning: [], sizeWords: () => 0 },
    },
  }),
);

export function isProtocol(subject: object): subject is ProtocolSubject {
  return 'protocol' in subject;
}

/** Half reads and half updates of a map of counters. A protocol that cannot add writes instead. */
export function workloadOf(
  protocol: Protocol,
  own: Pick<Workload, 'keys' | 'sessions' | 'timeoutMs' | 'untilMs'>,
): Workload {
  const { operations = ['add'], ...others } = protocol.workload ?? {};
  return {
    ...{ maxAttempts: 10, retriesWrites: true, maxPauseMs: 0, roamsOneIn: 0, ...others, ...own },
    routesReadsSeparately: protocol.routesReadsSeparately ?? false,
    operations: ['read', operations.includes('add') ? 'add' : 'write'],
  };
}
