/** A token goes around a ring of nodes and counts its hops. */
import type { Body, NodeProgram } from '../../../../../src/net/program.ts';

export interface Token extends Body {
  readonly type: 'token';
  /** How often it has been sent from node to node. */
  readonly hops: number;
}

export default {
  init(context) {
    context.state = { hops: null };
  },
  onMessage(context, _from, token) {
    context.state.hops = token.hops;
    // #hole send the token to your only peer, context.peers[0], with one hop more
    context.send(context.peers[0], { type: 'token', hops: token.hops + 1 });
    // #end
  },
} satisfies NodeProgram<{ hops: number | null }, Token>;
