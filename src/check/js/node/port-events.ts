/** The listeners of a MessagePort: those of `on` get a value, and those of `addEventListener` an event. */
import { running } from '../running.ts';

type Listener = ((argument: never) => unknown) | { handleEvent(event: Event): unknown };

interface Registered {
  readonly type: string;
  readonly listener: Listener;
  readonly takesEvent: boolean;
  readonly once: boolean;
}

export abstract class PortEvents {
  #registered: readonly Registered[] = [];
  #onmessage: ((event: Event) => unknown) | null = null;
  #maxListeners = 10;

  /** Called when a type gets its first listener, or loses its last. */
  protected abstract onListening(type: string, isListening: boolean): void;

  get onmessage(): unknown {
    return this.#onmessage;
  }

  set onmessage(listener: unknown) {
    this.#onmessage = typeof listener === 'function' ? (listener as () => unknown) : null;
    if (this.#onmessage) this.addEventListener('message', this.#callOnmessage);
    else this.off('message', this.#callOnmessage);
  }

  on(type: string, listener: Listener): this {
    return this.#add({ type, listener, takesEvent: false, once: false });
  }

  addListener(type: string, listener: Listener): this {
    return this.on(type, listener);
  }

  once(type: string, listener: Listener): this {
    return this.#add({ type, listener, takesEvent: false, once: true });
  }

  addEventListener(type: string, listener: Listener, options?: { once?: boolean; signal?: AbortSignal }): void {
    if (!listener || options?.signal?.aborted) return;
    options?.signal?.addEventListener('abort', () => this.off(type, listener));
    this.#add({ type, listener, takesEvent: true, once: Boolean(options?.once) });
  }

  off(type: string, listener: Listener): this {
    const before = this.listenerCount(type);
    this.#registered = this.#registered.filter((one) => one.type !== type || one.listener !== listener);
    if (before > 0 && this.listenerCount(type) === 0) this.onListening(type, false);
    return this;
  }

  removeListener(type: string, listener: Listener): this {
    return this.off(type, listener);
  }

  removeEventListener(type: string, listener: Listener): void {
    this.off(type, listener);
  }

  removeAllListeners(type?: string): this {
    for (const one of this.#registered) if (type === undefined || one.type === type) this.off(one.type, one.listener);
    return this;
  }

  listenerCount(type: string): number {
    return this.#registered.filter((one) => one.type === type).length;
  }

  eventNames(): string[] {
    return [...new Set(this.#registered.map(({ type }) => type))];
  }

  setMaxListeners(count: number): void {
    this.#maxListeners = count;
  }

  getMaxListeners(): number {
    return this.#maxListeners;
  }

  emit(type: string, data?: unknown, ports: readonly unknown[] = []): boolean {
    const listeners = this.#registered.filter((one) => one.type === type);
    let event: Event | undefined;
    for (const one of listeners) {
      if (!this.#registered.includes(one)) continue;
      const { listener, takesEvent, once } = one;
      if (once) this.off(type, listener);
      if (takesEvent) event ??= this.#eventOf(type, data, ports);
      running().guard(() =>
        typeof listener === 'function'
          ? listener.call(this, (takesEvent ? event : data) as never)
          : listener.handleEvent(event!),
      );
    }
    return listeners.length > 0;
  }

  #eventOf(type: string, data: unknown, ports: readonly unknown[]): Event {
    const target = { value: this };
    const fields = { data: { value: data }, ports: { value: ports }, target, currentTarget: target };
    return Object.defineProperties(type === 'message' ? new MessageEvent(type) : new Event(type), fields);
  }

  #callOnmessage(event: Event): void {
    this.#onmessage?.(event);
  }

  #add(added: Registered): this {
    const { type, listener } = added;
    if (this.#registered.some((one) => one.type === type && one.listener === listener)) return this;
    this.#registered = [...this.#registered, added];
    if (this.listenerCount(type) === 1) this.onListening(type, true);
    return this;
  }
}

Object.setPrototypeOf(PortEvents.prototype, EventTarget.prototype);
Object.assign(PortEvents.prototype, { dispatchEvent: () => running().uses('MessagePort.dispatchEvent') });
