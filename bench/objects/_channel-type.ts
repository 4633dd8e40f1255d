import type { RingSpec } from '../../src/contract.ts';
import { throughDeclaredChannel } from '../messages/queues.ts';
import plain from './_channel.ts';

export * from './_channel.ts';
export default {
  ...plain,
  name: 'channel(type)',
  title: 'The library’s channel() with declared fields',
  useWhen: 'messages are flat records of numbers, booleans and strings',
  messages: throughDeclaredChannel,
} satisfies RingSpec;
