/** Sequences of reads, writes and messages between replicas. Any of their steps can be left out. */
import type { Random } from 'crosscore/exercise';
import type { Value } from './solution.ts';

export type Step = { readonly replica: string } & (
  | { readonly kind: 'get'; readonly client: string }
  /** With the context of the client's last `get`, if there was one. */
  | { readonly kind: 'put'; readonly client: string; readonly value: Value }
  /** `send` takes a copy of the replica's state, and `sync` delivers the copy with that id. */
  | { readonly kind: 'send' | 'sync'; readonly id: number }
);

export interface Mix {
  readonly replicas: readonly string[];
  /** Clients that keep returning. Default: each client reads at most once, and writes once. */
  readonly clients?: readonly string[];
  /** Default: every write has a value of its own. */
  readonly values?: readonly Value[];
}

export const REPLICAS = ['n1', 'n11', 'n2', 'n10', 'n9', 'n0', 'n8', 'n3', 'n7', 'n4', 'n6', 'n5'];
/** Groups of names that a plain object, a conversion or a separator would confuse. */
export const ODD_NAMES = [
  ['constructor', '__proto__', 'length'],
  ['9', '10', '09', '-9'],
  ['eu', 'EU', 'eu ', ''],
  ['db-1.eu:80', 'db-1.eu:8', 'a, b'],
  ['a=1;b|c/d#e@', '"\'\\[]{}()<>', '!$%&*+?^_`~\n'],
  ['replica-0001', 'replica-0002', '\u00e9', 'e\u0301'],
];
export const ODD_VALUES = [
  [0, '', '0', 'tea'],
  [-1.5, '__proto__', 'a,b:c|d;e=f', 'null'],
];

/** Most contexts and messages are recent, but they can be of any age, and a message can arrive several times. */
export function randomSteps(count: number, { replicas, clients, values }: Mix, random: Random): Step[] {
  const any = <Item>(items: readonly Item[]): Item => items[random.below(items.length)];
  const recent = (length: number): number => length - 1 - random.below(random.below(4) ? Math.min(length, 2) : length);
  const steps: Step[] = [];
  const readers: string[] = [];
  const senders: string[] = [];
  for (let nth = 1; steps.length < count; nth++) {
    const replica = any(replicas);
    const kind = any(['get', 'put', 'sync']);
    if (kind === 'get') {
      const client = clients ? any(clients) : `c${nth}`;
      readers.push(client);
      steps.push({ kind, replica, client });
    } else if (kind === 'put') {
      const [reader = `c${nth}`] = random.below(8) ? readers.splice(recent(readers.length || 1), 1) : [];
      steps.push({ kind, replica, client: clients ? any(clients) : reader, value: values ? any(values) : `v${nth}` });
    } else if (replicas.length > 1) {
      steps.push({ kind: 'send', replica, id: senders.push(replica) - 1 });
      const id = recent(senders.length);
      steps.push({ kind: 'sync', replica: any(replicas.filter((other) => other !== senders[id])), id });
    }
  }
  return steps;
}

/** The clients take turns at the replicas. Each reads, and writes after the next `overlap` clients have read. */
export function overlapping(clients: number, overlap: number, replicas: readonly string[]): Step[] {
  const steps: Step[] = [];
  const at = (nth: number) => ({ client: `c${nth + 1}`, replica: replicas[nth % replicas.length] });
  for (let id = -overlap; id < clients; id++) {
    if (id + overlap < clients) steps.push({ kind: 'get', ...at(id + overlap) });
    if (id < 0) continue;
    const { client, replica } = at(id);
    steps.push({ kind: 'put', client, replica, value: `v${id + 1}` }, { kind: 'send', replica, id });
    for (const other of replicas) if (other !== replica) steps.push({ kind: 'sync', replica: other, id });
  }
  return steps;
}

/** Many clients write without having seen each other, and then one replaces all their siblings. */
export function burst(clients: number, replicas: readonly string[]): Step[] {
  const last = { client: 'c0', replica: replicas[0] };
  return [...overlapping(clients, clients, replicas), { kind: 'get', ...last }, { kind: 'put', ...last, value: 'all' }];
}
