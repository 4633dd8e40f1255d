/** The globals through which the code under test reaches shared memory. */
import { StringDecoder } from 'node:string_decoder';
import { types } from 'node:util';
import { racyRead, simulatedAtomics } from './atomics.ts';
import { withoutCheckpoints } from './rewrite.ts';
import { running } from './running.ts';
import { BUFFER, compareBuffer, METHOD_MODELS } from './view-methods.ts';
import { localCopy, MODELS, proxyOf, SharedBuffer, VIEW_TYPES, View, type ViewType, viewBehind } from './views.ts';

/** @param type - undefined for DataView. */
function constructorOf(type: ViewType | undefined): object {
  const real = type ?? DataView;
  const model: object = new Proxy(real, {
    construct: (_, args, derived) =>
      args[0] instanceof SharedBuffer
        ? proxyOf(new View(type, args[0], args[1], args[2]), derived.prototype)
        : Reflect.construct(real, args, derived === model ? real : derived),
  });
  MODELS.set(real, model);
  return model;
}

const BUFFER_FUNCTIONS: Readonly<Record<string | symbol, unknown>> = {
  from: (source: unknown, ...rest: [number?, number?]) =>
    source instanceof SharedBuffer
      ? proxyOf(new View(Uint8Array, source, ...rest), Buffer.prototype)
      : Buffer.from(localCopy(source) as ArrayBuffer, ...rest),
  concat: (list: Uint8Array[], length?: number) => Buffer.concat(list.map(localCopy), length),
  compare: (a: Uint8Array, b: Uint8Array) => compareBuffer.call(a, b),
  byteLength: (value: string, encoding?: BufferEncoding) =>
    (value as unknown as Partial<View>).byteLength ?? Buffer.byteLength(value, encoding),
};

for (const [method, model] of METHOD_MODELS) MODELS.set(method, model);

export const SHARED_MEMORY_GLOBALS = {
  ...Object.fromEntries(VIEW_TYPES.map((type) => [type.name, constructorOf(type)])),
  DataView: constructorOf(undefined),
  Buffer: new Proxy(Buffer, {
    get: (real, key) => (Object.hasOwn(BUFFER_FUNCTIONS, key) ? BUFFER_FUNCTIONS[key] : Reflect.get(real, key)),
  }),
  SharedArrayBuffer: SharedBuffer,
  Atomics: simulatedAtomics,
  $racyRead: racyRead,
};

/** `util.types`, for which simulated memory is what it stands for. */
export const TYPE_TESTS = {
  ...types,
  ...Object.fromEntries(
    VIEW_TYPES.map((type) => [`is${type.name}`, (value: unknown) => value instanceof type] as const),
  ),
  isSharedArrayBuffer: (value: unknown) => value instanceof SharedBuffer,
  isAnyArrayBuffer: (value: unknown) => value instanceof SharedBuffer || types.isAnyArrayBuffer(value),
  isArrayBufferView: (value: unknown) => viewBehind(value) !== undefined || types.isArrayBufferView(value),
  isTypedArray: (value: unknown) => viewBehind(value)?.type !== undefined || types.isTypedArray(value),
  isDataView: (value: unknown) => value instanceof DataView,
};

const REAL_METHODS = Object.fromEntries(Object.keys(BUFFER).map((name) => [name, Reflect.get(Buffer.prototype, name)]));

/** For `local.copy(shared)` and `Buffer.prototype.copy.call(shared, …)`. Returns a function that undoes the change. */
export function patchBuffers(): () => void {
  for (const [name, model] of Object.entries(BUFFER))
    Reflect.set(Buffer.prototype, name, function (this: unknown, ...args: unknown[]) {
      const isSimulated = viewBehind(this) || viewBehind(args[0]);
      return Reflect.apply(isSimulated ? model : REAL_METHODS[name], this, args);
    });
  return () => Object.assign(Buffer.prototype, REAL_METHODS);
}

/** Lets real objects take simulated memory as an argument. It changes built-in prototypes: call it in a worker of its own. */
export function patchBuiltIns(): void {
  const { decode } = TextDecoder.prototype;
  const { encodeInto } = TextEncoder.prototype;
  for (const type of [...VIEW_TYPES, DataView]) Object.assign(type.prototype, { constructor: MODELS.get(type) });
  Object.assign(ArrayBuffer, { isView: TYPE_TESTS.isArrayBufferView });
  // Packages build the code of a worker from the source of functions. The schedules of scenarios count on its checkpoints.
  const sourceOf = Function.prototype.toString;
  Function.prototype.toString = function () {
    const source = sourceOf.call(VIEW_TYPES.find((type) => MODELS.get(type) === this) ?? this);
    return running()?.machine.scenario.argv ? withoutCheckpoints(source) : source;
  };
  const { write } = StringDecoder.prototype;
  StringDecoder.prototype.write = function (input) {
    return write.call(this, localCopy(input));
  };
  TextDecoder.prototype.decode = function (input, options) {
    return decode.call(this, localCopy(input), options);
  };
  TextEncoder.prototype.encodeInto = function (text, target) {
    if (!viewBehind(target)) return encodeInto.call(this, text, target);
    const scratch = new Uint8Array(target.length);
    const result = encodeInto.call(this, text, scratch);
    target.set(scratch.subarray(0, result.written));
    return result;
  };
}

/** Zeroed shared words for a scenario's own data. Call it in `setup`. */
export function sharedWords(length: number): Int32Array {
  return proxyOf(new View(Int32Array as never, new SharedBuffer(4 * length))) as never;
}
