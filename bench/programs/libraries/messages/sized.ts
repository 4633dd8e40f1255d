/** Messages of a given size. Each cycles through a few values, so that making and checking one costs little. */

export interface Sized<Message = unknown> {
  make(index: number): Message;
  matches(message: Message, index: number): boolean;
}

const VARIANTS = 3;
/** Of a row of `rows`, as JSON. */
const ROW_BYTES = 64;

function cycling<Message>(
  make: (nth: number) => Message,
  isEqual: (a: Message, b: Message) => boolean,
): Sized<Message> {
  const variants: Message[] = [];
  const variantOf = (index: number): Message => (variants[index % VARIANTS] ??= make(index % VARIANTS));
  return { make: variantOf, matches: (message, index) => isEqual(message, variantOf(index)) };
}

const textOf = (length: number, nth: number): string => Buffer.alloc(length, `line ${nth} `).toString();

const bytes = (length: number): Sized<Uint8Array> =>
  cycling<Uint8Array>(
    (nth) => new Uint8Array(length).map((_, at) => (at + nth) % 251),
    (a, b) => Buffer.compare(a, b) === 0,
  );

const text = (length: number): Sized<string> => cycling((nth) => textOf(length, nth), Object.is);

const rows = (length: number): Sized =>
  cycling(
    (nth) =>
      Array.from({ length: length / ROW_BYTES }, (_, at) => ({
        id: nth + at,
        name: 'resize',
        path: '/images/a.png',
        ratio: 0.125,
      })),
    (a, b) => a.length === b.length && a.every(({ id, path }, at) => id === b[at].id && path === b[at].path),
  );

const document = (length: number): Sized =>
  cycling(
    (id) => ({ id, body: textOf(length, id) }),
    (a, b) => a.id === b.id && a.body === b.body,
  );

/** By the title of their row. */
export const MESSAGES: Readonly<Record<string, Sized>> = {
  'bytes, 64 B': bytes(64),
  'bytes, 1 KiB': bytes(1024),
  'bytes, 64 KiB': bytes(65_536),
  'a string, 64 B': text(64),
  'a string, 1 KiB': text(1024),
  'a string, 64 KiB': text(65_536),
  'small objects, 64 B': rows(64),
  'small objects, 1 KiB': rows(1024),
  'small objects, 64 KiB': rows(65_536),
  'an object with one string, 1 KiB': document(1024),
  'an object with one string, 64 KiB': document(65_536),
};

export const ARGUMENTS: Readonly<Record<string, Sized>> = {
  '`{ id, name, tags: [x, y] }`': cycling(
    (id) => ({ id, name: 'resize', tags: ['image', 'png'] }),
    (a, b) => a.id === b.id && a.name === b.name && a.tags[1] === b.tags[1],
  ),
  '4,096 characters': text(4096),
  'bytes, 1 KiB': bytes(1024),
  'bytes, 64 KiB': bytes(65_536),
};

const users = (length: number): Sized<unknown[]> =>
  cycling<unknown[]>(
    (nth) => Array.from({ length }, (_, id) => ({ id, name: `user ${id}`, score: nth + id / 3, tags: ['a', 'b'] })),
    (a, b) => a.length === b.length,
  );

const orders = (length: number): Sized<unknown[]> =>
  cycling<unknown[]>(
    (nth) =>
      Array.from({ length }, (_, id) => ({
        id,
        email: `user${id}@example.org`,
        total: nth + 1.25 * id,
        isPaid: id % 3 > 0,
        created: new Date(Date.UTC(2024, nth, id)),
        address: { city: 'Leeds', postcode: `LS${id}` },
      })),
    (a, b) => a.length === b.length,
  );

/** The reply to such a message is its length. */
function answeredByLength({ make }: Sized<ArrayLike<unknown>>): Sized {
  return { make, matches: (length, index) => length === make(index).length };
}

export const LARGE_ARGUMENTS: Readonly<Record<string, Sized>> = {
  '20 rows': answeredByLength(users(20)),
  '30 rows with dates': answeredByLength(orders(30)),
  '100 rows': answeredByLength(users(100)),
  '300 rows': answeredByLength(users(300)),
  '1,000 rows': answeredByLength(users(1000)),
  'a string, 64 KiB': answeredByLength(text(65_536)),
  'bytes, 1 MiB': answeredByLength(bytes(2 ** 20)),
};
