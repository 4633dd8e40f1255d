/** `node:diagnostics_channel`, with separate subscribers in each simulated thread. */
import real from 'node:diagnostics_channel';
import { perThread } from '../running.ts';
import { withGaps } from './gaps.ts';

type Name = string | symbol;
type Subscriber = (message: unknown, name: Name) => void;

class Channel {
  readonly name: Name;
  readonly #subscribers = new Set<Subscriber>();

  constructor(name: Name) {
    this.name = name;
  }

  get hasSubscribers(): boolean {
    return this.#subscribers.size > 0;
  }

  subscribe(subscriber: Subscriber): void {
    this.#subscribers.add(subscriber);
  }

  unsubscribe(subscriber: Subscriber): boolean {
    return this.#subscribers.delete(subscriber);
  }

  publish(message: unknown): void {
    for (const subscriber of this.#subscribers) subscriber(message, this.name);
  }
}
withGaps('Channel', real.Channel.prototype, Channel.prototype);

const channels = perThread(() => new Map<Name, Channel>());

export function channel(name: Name): Channel {
  if (!channels().has(name)) channels().set(name, new Channel(name));
  return channels().get(name)!;
}

const UNUSED_TRACING = withGaps('TracingChannel', real.tracingChannel('unused'), { hasSubscribers: false });

export const DIAGNOSTICS = {
  channel,
  subscribe: (name: Name, subscriber: Subscriber) => channel(name).subscribe(subscriber),
  unsubscribe: (name: Name, subscriber: Subscriber) => channel(name).unsubscribe(subscriber),
  hasSubscribers: (name: Name) => channel(name).hasSubscribers,
  tracingChannel: () => UNUSED_TRACING,
};
