/** Stands for a leader together with its quorum: it never fails, and what it appends is committed. */
import type { NodeProgram } from 'crosscore/exercise';
import type { Entry, FromLeader, ToLeader } from './solution.ts';

const HEARTBEAT_MS = 50;

export default {
  init(context) {
    context.state = [];
    context.setTimer('heartbeat', HEARTBEAT_MS);
  },

  onMessage(context, replica, message) {
    const log = context.state;
    if (message.type === 'sync')
      context.send(replica, { type: 'sync_ok', in_reply_to: message.msg_id, position: log.length });
    if (message.type === 'fetch')
      context.send(replica, { type: 'commit', after: message.after, entries: log.slice(message.after) });
    if (message.type !== 'propose') return;
    const entries = [{ client: message.client, request: message.request, replica }];
    for (const peer of context.peers) context.send(peer, { type: 'commit', after: log.length, entries });
    log.push(...entries);
  },

  onTimer(context) {
    for (const peer of context.peers) context.send(peer, { type: 'commit', after: context.state.length, entries: [] });
    context.setTimer('heartbeat', HEARTBEAT_MS);
  },
} satisfies NodeProgram<Entry[], ToLeader | FromLeader>;
