type Method = (...args: unknown[]) => unknown;

/**
 * Runs `around` for each call of an object's method. The replacement is not enumerable, and looks up an inherited method at
 * each call, so overrides in a subclass and later spies on the prototype still work. `around` may change the arguments.
 */
export function intercept<T extends object>(
  object: T,
  name: keyof T,
  around: (call: () => unknown, args: unknown[]) => unknown,
): void {
  const own = Object.hasOwn(object, name) ? (object[name] as Method) : undefined;
  function value(this: unknown, ...args: unknown[]): unknown {
    const method: Method = own ?? Object.getPrototypeOf(object)[name];
    return around(() => method.apply(this ?? object, args), args);
  }
  Reflect.defineProperty(object, name, { value, writable: true, configurable: true });
}
