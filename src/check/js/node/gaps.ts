/** The parts of Node.js without a model. Code may import them and test for them; to use one makes the check inconclusive. */
import { running } from '../running.ts';

/** Stands for a function, class or object. */
export function notModelled(what: string, wayOut?: string): object {
  const use = (): never => running().uses(what, wayOut);
  // A bound class can be called and constructed, and has no property that the proxy would have to keep.
  const part: object = new Proxy(class {}.bind(null), {
    get(_, key) {
      if (key === Symbol.toPrimitive || key === Symbol.iterator || key === Symbol.asyncIterator) return use;
      return typeof key === 'symbol' || key === 'then' || key === '__esModule' ? undefined : part;
    },
    apply: use,
    construct: use,
  });
  return part;
}

/** Adds each member of `real` that the model lacks: a constant as it is, and anything else as not modelled. */
export function withGaps<Model extends object>(name: string, real: object, model: Model): Model {
  for (
    let owner = real;
    owner && owner !== Object.prototype && owner !== Function.prototype;
    owner = Object.getPrototypeOf(owner)
  )
    for (const [key, { value, get }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (key in model) continue;
      const isConstant = !get && (Object(value) !== value || key === 'constants');
      Reflect.set(model, key, isConstant ? value : notModelled(`${name}.${key}`));
    }
  return model;
}

/** These members of `real`, which need no model. */
export function picked(real: object, keys: RegExp): object {
  const names = Object.getOwnPropertyNames(real).filter((key) => keys.test(key));
  return Object.fromEntries(names.map((key) => [key, Reflect.get(real, key)]));
}

/** As Node.js throws it. */
export function nodeError(code: string, message: string, type: ErrorConstructor = TypeError): Error {
  return Object.assign(new type(message), { code });
}

export function requireCallback(callback: unknown): void {
  if (typeof callback !== 'function')
    throw nodeError('ERR_INVALID_ARG_TYPE', 'The "callback" argument must be of type function.');
}
