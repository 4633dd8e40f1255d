/** Makes a way that mistreats what it sends. */
import type { RingSpec } from '../../../src/contract.ts';

/** Gets a producer's messages one by one, and returns those to pass on in their place. */
type Fault = (message: unknown, nth: number) => unknown[];

export function faulty(subject: RingSpec, fault: Fault): RingSpec {
  const way = subject.messages!;
  return {
    ...subject,
    name: 'faulty',
    messages: {
      ...way,
      openSender(connection, shape) {
        const { send, sendMany } = way.openSender(connection, shape);
        let sent = 0;
        const replaced = (messages: unknown[]) => messages.flatMap((message) => fault(message, sent++));
        return {
          send: (message) => replaced([message]).map(send).at(-1),
          sendMany: (batch) => sendMany(replaced(batch)),
        };
      },
    },
  };
}
