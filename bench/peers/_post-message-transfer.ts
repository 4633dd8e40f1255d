import type { RingSpec } from '../../src/contract.ts';
import { transferred } from '../messages/posted.ts';
import copying from './post-message.ts';

export * from './post-message.ts';
export default {
  ...copying,
  name: 'post-message-transfer',
  title: 'postMessage with a transfer list',
  useWhen: 'each message has a large buffer of its own, which the sender no longer needs',
  messages: transferred,
} satisfies RingSpec;
