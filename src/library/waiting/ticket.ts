/**
 * Starvation avoidance for calls that compete for something: a mutex, a permit, room in a channel.
 *
 * A call that has to wait takes a ticket. New calls may still barge, which keeps a contended lock fast. A waiter that has
 * been bypassed reserves the object, unless an older ticket has; all younger calls then defer to it. So the oldest waiter
 * proceeds after a bounded number of bypasses, and every waiter eventually is the oldest.
 *
 * A reservation is a lease that its waiter renews. An async call cannot use its turn while its thread is busy, and the
 * others must not wait for that. A waiter that has missed a renewal doubles its lease, so it does not starve either.
 *
 * The holders of a read lock may wait for a later read, which would defer to a waiting writer forever. So a writer's
 * reservation lapses: it holds for a period, lets others pass for as long, and then the period doubles. Such a read gets in,
 * and some period outlasts the reads that wait for nothing.
 *
 * Source: Fich, Luchangco, Moir & Shavit, "Obstruction-free algorithms can be practically wait-free", DISC 2005, for the
 * priority of the oldest timestamp with a failure detector; barging until a waiter is bypassed is the starvation mode of
 * Go's sync.Mutex and the handoff of Linux's mutex.
 *
 * A ticket never grants anything: races here affect the order of calls, but not mutual exclusion. Whoever ends a
 * reservation signals, because the calls that deferred sleep on the same event.
 */
import type { i32, Words } from '../../contract.ts';
import { EXPIRES, LAPSED, NEXT_TICKET, RESERVED } from '../control.ts';
import { nowMs } from '../threads/host.ts';
import { signal } from './spin.ts';
import { TICK_MS } from './watchdog.ts';

/** How often a waiter is woken in vain before it reserves. A reservation idles the object until the waiter has woken. */
export const MAX_BYPASSES = 4; // [explored as 1]

const FIRST_LEASE_MS = 2 * TICK_MS;
const FIRST_PERIOD_MS = 2 * TICK_MS;

export class Ticket {
  readonly #control: Words;
  readonly #event: i32;
  /** Odd, so never 0. Tickets and times wrap, and are compared by their difference. */
  readonly #number: i32;
  #leaseMs = FIRST_LEASE_MS;
  /** Of this ticket's last reservation. */
  #expiresMs = Number.POSITIVE_INFINITY;
  /** When the reservation lapses or holds again, and the current period. */
  #togglesMs: number | undefined;
  #periodMs = FIRST_PERIOD_MS;
  #hasLapsed = false;

  constructor(control: Words, event: i32, lapses = false) {
    this.#togglesMs = lapses ? undefined : Number.POSITIVE_INFINITY;
    this.#control = control;
    this.#event = event;
    this.#number = Atomics.add(control, NEXT_TICKET, 2) | 1; // [relaxed] pairs with the adds of other calls
  }

  get hasReserved(): boolean {
    return this.#reserved() === this.#number;
  }

  /** Whether an older ticket has reserved the object. Revokes a reservation that has expired. */
  mustDefer(): boolean {
    const reserved = this.#reserved();
    if (!this.#isOlder(reserved)) return false;
    // [relaxed] ordered by the load of RESERVED; pairs with reserve's store
    if (((Atomics.load(this.#control, EXPIRES) - nowMs()) | 0) >= 0)
      return Atomics.load(this.#control, LAPSED) !== reserved; // [seq-cst] after prepare; pairs with lapseIfDue's store
    if (this.#clear(reserved)) signal(this.#control, this.#event);
    return false;
  }

  /** Reserves the object or renews the reservation, unless an older ticket has it. */
  reserve(): void {
    // Ends when this ticket or an older one has it; a failed exchange means that another call has changed it.
    for (let reserved = this.#reserved(); !this.#isOlder(reserved); reserved = this.#reserved()) {
      const now = nowMs();
      if (now > this.#expiresMs) this.#leaseMs *= 2;
      this.#expiresMs = now + this.#leaseMs;
      Atomics.store(this.#control, EXPIRES, this.#expiresMs | 0); // [relaxed] pairs with mustDefer's load
      // [release] publishes EXPIRES; pairs with the loads of RESERVED
      if (Atomics.compareExchange(this.#control, RESERVED, reserved, this.#number) !== reserved) continue;
      this.#lapseIfDue(now);
      return;
    }
    this.#expiresMs = Number.POSITIVE_INFINITY;
  }

  /** Ends this ticket's reservation. `true`: it had one, and the caller must signal if others can proceed. */
  withdraw(): boolean {
    if (this.#expiresMs === Number.POSITIVE_INFINITY) return false;
    this.#expiresMs = Number.POSITIVE_INFINITY;
    return this.#clear(this.#number);
  }

  #lapseIfDue(now: number): void {
    this.#togglesMs ??= now + this.#periodMs;
    if (now < this.#togglesMs) return;
    if (this.#hasLapsed) this.#periodMs *= 2;
    this.#hasLapsed = !this.#hasLapsed;
    this.#togglesMs = now + this.#periodMs;
    // [seq-cst] Dekker: before the signal's load of the waiter bit; pairs with mustDefer's load
    Atomics.store(this.#control, LAPSED, this.#hasLapsed ? this.#number : 0);
    if (this.#hasLapsed) signal(this.#control, this.#event);
  }

  #clear(reserved: i32): boolean {
    // [seq-cst] Dekker: before the signal's load of the waiter bit; pairs with the loads of RESERVED
    return Atomics.compareExchange(this.#control, RESERVED, reserved, 0) === reserved;
  }

  #reserved(): i32 {
    return Atomics.load(this.#control, RESERVED); // [seq-cst] after prepare; pairs with the exchanges of reserve and clear
  }

  #isOlder(ticket: i32): boolean {
    return ticket !== 0 && ((ticket - this.#number) | 0) < 0;
  }
}
