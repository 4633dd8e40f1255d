/** The Paxos exercise's program and clients. `crosscore/exercise` resolves to the sources only after the hooks have loaded. */
import '../../src/kernel/loader/hooks.mjs';

export type { Paxos } from '../../labs/distributed/consensus/exercises/11.3-paxos/clients.ts';
export { default as paxos } from '../../labs/distributed/consensus/exercises/11.3-paxos/solution.ts';
export const { observed, roles, withClients } = await import(
  '../../labs/distributed/consensus/exercises/11.3-paxos/clients.ts'
);
