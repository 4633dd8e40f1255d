/** How a program's messages travel from producers into one consumer's event loop: bench/messages. */
import type { PeerConnection } from './subject.ts';

/** The keys that lead from a message to a value in it. The empty path is the message itself. */
export type FieldPath = readonly string[];

/** A typed array or an ArrayBuffer that every message has in the same place. */
export interface BufferField {
  readonly path: FieldPath;
  readonly isTypedArray: boolean;
}

/** What all messages of a sample have in common. */
export interface MessageShape {
  /** A producer creates so many messages before the trials, and sends them over and over. */
  readonly count: number;
  /** The mean size of a structured clone. */
  readonly meanBytes: number;
  /** The mean size of the rest of the buffers behind its views, which `postMessage` copies too. Absent: there is none. */
  readonly meanSurplusBytes?: number;
  /** Two messages have an object in common, or a view of the same memory. A batch would only refer to it. */
  readonly reusesObject?: true;
  /** The capacity of a channel that takes the longest message. */
  readonly channelBytes: number;
  /** The `type` of a channel, if the messages are flat records. */
  readonly fields?: Readonly<Record<string, 'f64' | 'i64' | 'boolean' | 'string'>>;
  /** The name of a ring's typed array. A ring of records has `fields` instead, and one of 32-bit integers neither. */
  readonly arrayType?: string;
  readonly blockLength?: number;
  readonly buffers: readonly BufferField[];
  /** Some message has a buffer, which need not be among `buffers`. */
  readonly hasBuffer: boolean;
  /** Why a way cannot carry the messages, as a clause after "because". */
  readonly obstacles: Readonly<Partial<Record<'channel' | 'declaredChannel' | 'ring' | 'transfer', string>>>;
}

/** What decides the type and the size of a queue. */
export interface Traffic {
  readonly shape: MessageShape;
  readonly producers: number;
  /** How many messages a producer sends without a pause, singly or as a batch. */
  readonly messagesInRow: number;
  /** It sends them as one batch. */
  readonly isBatched: boolean;
  /** The queue's option of that name. */
  readonly maxDelayMs: number;
}

export interface MessageSender {
  /** Neither blocks. A bounded queue returns a promise, which is pending while the queue is full. */
  send(message: unknown): Promise<void> | void;
  sendMany(messages: unknown[]): Promise<void> | void;
}

/** Both deliver in the event loop, until the callback returns false. */
export interface MessageReceiver {
  listen(onMessage: (message: unknown) => boolean): Promise<void>;
  listenForBatches(onBatch: (messages: ArrayLike<unknown>) => boolean): Promise<void>;
  /** Returns whether a message is left after the last one that was expected. It may remove that message. */
  hasSurplus(): boolean;
}

/** The source text of what a way's sender and receiver do. */
export interface WayCode {
  /** The library's function, and its arguments. Absent: the messages go through a worker's own port. */
  readonly create?: { readonly name: string; readonly args: string };
  send(to: string, message: string): string;
  /** Sends the array `batch`. */
  sendMany(to: string): string;
  /** Passes each message from `from` to `handle`. */
  receive(from: string): string;
  /** What a program must know about the way, in whole sentences. */
  readonly limits: readonly string[];
}

/** One way to pass messages, such as `postMessage` or `channel({ type })`. */
export interface MessageWay {
  /** Its queue grows without limit, so a loop at full speed must hold its producers back. */
  readonly isUnbounded?: true;
  /** The sender loses a message's buffers, so it can send the message only once. */
  readonly takesBuffers?: true;
  /** It has the option `maxDelayMs`, so its messages can share a wake-up without a batch. */
  readonly takesMaxDelay?: true;
  /** The entry of a shape's `obstacles` that rules it out. Absent: it carries any message. */
  readonly obstacle?: keyof MessageShape['obstacles'];
  /** Runs on the main thread. Returns what each producer gets, and then what the consumer gets. */
  connect(traffic: Traffic): readonly PeerConnection[];
  openSender(connection: unknown, shape: MessageShape): MessageSender;
  openReceiver(connection: unknown, shape: MessageShape): MessageReceiver;
  code(traffic: Traffic): WayCode;
}
