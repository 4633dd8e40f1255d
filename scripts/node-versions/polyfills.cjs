/** What the tests and benchmarks use, and Node.js 20 or 22 lacks. test/architecture checks that the library does not. */
Promise.withResolvers ??= () => {
  const resolvers = {};
  resolvers.promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
  return resolvers;
};

Array.fromAsync ??= async (items, map = (item) => item) => {
  const array = [];
  for await (const item of items) array.push(await map(item, array.length));
  return array;
};

Map.groupBy ??= (items, keyOf) => {
  const groups = new Map();
  for (const [at, item] of [...items].entries()) {
    const key = keyOf(item, at);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return groups;
};

Object.groupBy ??= (items, keyOf) => Object.fromEntries(Map.groupBy(items, keyOf));

globalThis.DisposableStack ??= class {
  #used = [];

  use(resource) {
    this.#used.unshift(resource);
    return resource;
  }

  [Symbol.dispose]() {
    for (const resource of this.#used) resource[Symbol.dispose]();
  }
};
