/**
 * The port of a link, which posts values without the WebAssembly memories that the other side already has.
 *
 * Node.js 26 counts a memory's whole size toward the next full garbage collection each time it arrives. So a side that keeps
 * posting one lends it: the other side holds it until the lender has dropped it, and later values carry only its id. Loans
 * are messages of their own, in order with the values, so it does not matter whether a task fails or is withdrawn.
 *
 * A borrower holds the bare memory, whereas a lender watches its `SharedMemory`. Two sides that have lent each other the
 * same memory therefore do not keep it alive.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort, type Transferable } from 'node:worker_threads';
import { knownMemory } from '../memory/memories.ts';
import { attachMemory, cloneOmitting, type Memory, type SharedMemory, unwrapMemory } from '../memory/shared-memory.ts';
import { WeakValues } from '../memory/weak-values.ts';
import { type Notes, unpack } from '../values/notes.ts';
import { Parked, type Posted } from './pool-values.ts';

/** A loan delays freeing by one collection, which is not worth it for an object that serves only a task or two. */
const POSTS_BEFORE_LOAN = 4;

/** Cloning keeps identities, so the notes and the list name parts of the value. An empty one stands for a value that could not be cloned. */
type Envelope = [value: unknown, notes: Notes | undefined, memories: readonly SharedMemory[], isParked?: boolean] | [];

/** Without a memory, it ends the loan. */
interface Loan {
  readonly id: number;
  readonly memory?: Memory | undefined;
}

/** Stands for a value whose post was interrupted, unless that has arrived all the same. */
interface Filler {
  /** The number of values that were posted up to that one. */
  readonly count: number;
}

/** The last message of a thread that exits. */
interface Remains {
  /** The ports of the parked values that it has received but not taken. */
  readonly parked: MessagePort[];
  /** Its one message is the thread's own port, which cannot be posted through itself. */
  readonly carrier: MessagePort;
}

/** A posted value, or why it could not be deserialized. `void`: the sender could not clone it. */
type Arrival = { readonly value: unknown; readonly notes: Notes | undefined } | { readonly error: unknown } | 'void';

export class ValuePort {
  readonly #port: MessagePort;
  readonly #arrivals: (Arrival | Parked)[] = [];
  readonly #posts = new WeakMap<SharedMemory, number>();
  /** Both are by the memory's id. */
  readonly #lent = new WeakValues<number, SharedMemory>();
  readonly #borrowed = new Map<number, Memory>();
  #remains: Remains | undefined;
  /** How many parked values with a spare were posted after the last one without. */
  #newerWithSpare = 0;
  #arrivalCount = 0;

  /** @param onArrival - is called when a value has arrived through the event loop. */
  constructor(port: MessagePort, onArrival: () => void) {
    this.#port = port;
    port.on('message', (message) => {
      this.#accept(message);
      if (this.#arrivals.length > 0) onArrival();
    });
    port.on('messageerror', (error) => {
      this.#arrive({ error });
      onArrival();
    });
  }

  /** It does not wait for the event loop. */
  get hasArrival(): boolean {
    try {
      while (this.#arrivals.length === 0) {
        const received = receiveMessageOnPort(this.#port);
        if (!received) return false;
        this.#accept(received.message);
      }
    } catch (error) {
      this.#arrive({ error });
    }
    return true;
  }

  /** Removes what `hasArrival` has found. */
  take(): Arrival {
    const arrival = this.#arrivals.shift()!;
    return arrival instanceof Parked ? unpark(arrival) : arrival;
  }

  /** If the value cannot be cloned, it throws, and `void` arrives. */
  post(posted: Posted): void {
    const memories: SharedMemory[] = [];
    try {
      const { value, transfer, notes } = posted.packed();
      const envelope: Envelope = [value, notes, memories, posted instanceof Parked];
      cloneOmitting(this.#isLent, memories, () => this.#port.postMessage(envelope, transfer as Transferable[]));
    } catch (error) {
      this.#port.postMessage([] satisfies Envelope);
      throw error;
    }
    if (posted instanceof Parked) this.#newerWithSpare = posted.spare ? this.#newerWithSpare + 1 : 0;
    for (const shared of memories) if (!this.#isLent(shared)) this.#countPost(knownMemory(shared));
  }

  /** Makes `void` arrive if the other side has received fewer than `count` values by then. */
  fillUpTo(count: number): void {
    this.#port.postMessage({ count } satisfies Filler);
  }

  /**
   * Gives the other side all that this exiting thread has not taken, because a parked value may have no other copy. The port itself
   * goes back too, so that includes what the other side posts before it learns of the exit.
   */
  handBack(): void {
    const { port1, port2: carrier } = new MessageChannel();
    const parked = this.#takeParkedPorts();
    this.#port.postMessage({ parked, carrier } satisfies Remains, [...parked, carrier]);
    port1.postMessage(this.#port, [this.#port]);
  }

  /** Returns the port of the last parked value without a spare, if the other side has handed it back at its end. */
  takeBackParked(): MessagePort | undefined {
    while (this.hasArrival) this.take();
    if (!this.#remains) return undefined;
    const { parked, carrier } = this.#remains;
    const received = receiveMessageOnPort(carrier);
    if (!received) return undefined; // The thread was terminated in `handBack`.
    const peer = new ValuePort(received.message, () => {});
    while (peer.hasArrival) parked.push(...peer.#takeParkedPorts());
    peer.close();
    const at = parked.length - 1 - this.#newerWithSpare;
    return at < 0 ? undefined : parked.splice(at, 1)[0];
  }

  close(): void {
    this.#port.close();
    this.#remains?.carrier.close();
    for (const port of this.#remains?.parked ?? []) port.close();
  }

  /** Discards all other arrivals. */
  #takeParkedPorts(): MessagePort[] {
    return this.#arrivals.splice(0).flatMap((arrival) => (arrival instanceof Parked ? [arrival.port] : []));
  }

  readonly #isLent = ({ id }: SharedMemory): boolean => this.#lent.get(id) !== undefined;

  #countPost(shared: SharedMemory): void {
    const posts = (this.#posts.get(shared) ?? 0) + 1;
    this.#posts.set(shared, posts);
    if (posts < POSTS_BEFORE_LOAN) return;
    const { id } = shared;
    this.#port.postMessage({ id, memory: unwrapMemory(shared) } satisfies Loan);
    this.#lent.set(id, shared, () => this.#port.postMessage({ id } satisfies Loan));
  }

  #arrive(arrival: Arrival | Parked): void {
    this.#arrivalCount++;
    this.#arrivals.push(arrival);
  }

  #accept(message: Envelope | Filler | Loan | Remains): void {
    if (Array.isArray(message)) this.#arrive(this.#unpack(message));
    else if ('count' in message) {
      if (this.#arrivalCount < message.count) this.#arrive('void');
    } else if ('carrier' in message) this.#remains = message;
    else if (message.memory) this.#borrowed.set(message.id, message.memory);
    else this.#borrowed.delete(message.id);
  }

  #unpack(envelope: Envelope): Arrival | Parked {
    if (envelope.length === 0) return 'void';
    const [value, notes, memories, isParked] = envelope;
    for (const shared of memories) attachMemory(shared, shared.memory ?? this.#borrowed.get(shared.id));
    return isParked ? new Parked(...(value as Parked['value'])) : { value: unpack({ value, notes }), notes };
  }
}

function unpark({ value: [port, memories] }: Parked): Arrival {
  try {
    const [value, notes, omitted] = receiveMessageOnPort(port)!.message as Exclude<Envelope, []>;
    for (const [at, shared] of omitted.entries()) attachMemory(shared, unwrapMemory(memories[at]));
    return { value: unpack({ value, notes }), notes };
  } catch (error) {
    return { error };
  } finally {
    port.close();
  }
}
