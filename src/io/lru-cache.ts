/** Returns a function that looks up a value or computes it. Only the `maxSize` most recently used values are kept. */
export function lruCache<T>(maxSize: number): (key: string, compute: () => T) => T {
  const values = new Map<string, T>();
  return (key, compute) => {
    const value = values.get(key) ?? compute();
    // A Map iterates in insertion order, so its first key is the least recently used.
    values.delete(key);
    values.set(key, value);
    if (values.size > maxSize) values.delete(values.keys().next().value as string);
    return value;
  };
}
