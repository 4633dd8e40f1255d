/** Everyday JavaScript, which `lab` and idiom-loop.ts both time. No call takes so long that a plain program would stay cold. */

interface Order {
  readonly id: number;
  readonly price: number;
}

interface User extends Order {
  readonly name: string;
  readonly tags: readonly string[];
}

export interface Idiom<Data> {
  setup(): Data;
  readonly threads: readonly [(data: Data) => unknown];
}

function idiom<Data>(data: Data, call: (data: Data) => unknown): Idiom<Data> {
  return { setup: () => data, threads: [call] };
}

function users(length: number): User[] {
  return Array.from({ length }, (_, id) => ({ id, name: `user number ${id}`, price: id % 97, tags: ['a', 'b'] }));
}

/** These are small, because the time of a walk over many large objects depends on where each process has put them. */
function orders(length: number): Order[] {
  return Array.from({ length }, (_, id) => ({ id, price: id % 97 }));
}

function totalPrice(list: readonly Order[]): number {
  let total = 0;
  for (let i = 0; i < list.length; i++) total += 2 * list[i].price;
  return total;
}

function listItems(list: readonly User[]): string {
  let html = '';
  for (const { name } of list) html += `<li>${name}</li>`;
  return html;
}

async function priceOf({ price }: User): Promise<number> {
  return price;
}

const TEXT = 'Order 1234 was sent to ada@example.org on 2024-05-17. '.repeat(4);
const encoder = new TextEncoder();

export default {
  forLoop: idiom(orders(1000), totalPrice),
  mapReduce: idiom(orders(1000), (list) => list.map(({ price }) => 2 * price).reduce((a, b) => a + b, 0)),
  mapFilter: idiom(users(500), (list) => list.map(({ id, name }) => ({ id, name })).filter(({ id }) => id % 2 === 1)),
  sort: idiom(users(120), (list) => list.toSorted((a, b) => b.price - a.price)),
  jsonParse: idiom(JSON.stringify(users(10)), (text) => JSON.parse(text)),
  jsonStringify: idiom(users(20), (list) => JSON.stringify(list)),
  splitJoin: idiom(TEXT, (text) => text.split(' ').join('-')),
  template: idiom(users(100), listItems),
  spread: idiom(users(20), (list) => list.map((user) => ({ ...user, price: user.price + 1 }))),
  newMap: idiom(users(100), (list) => new Map(list.map((user) => [user.name, user]))),
  regExp: idiom(TEXT, (text) => text.replace(/(\d{4})-(\d\d)-(\d\d)/g, '$3.$2.$1')),
  promiseAll: idiom(users(50), async (list) => (await Promise.all(list.map(priceOf))).length),
  bufferFrom: idiom(TEXT, (text) => Buffer.from(text)),
  bufferConcat: idiom([new Uint8Array(32_768), new Uint8Array(32_768)], (chunks) => Buffer.concat(chunks)),
  bufferAlloc: idiom(1024, (bytes) => Buffer.alloc(bytes)),
  textEncoder: idiom(TEXT, (text) => encoder.encode(text)),
};
