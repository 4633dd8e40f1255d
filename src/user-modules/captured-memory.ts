/**
 * Finds shared memory that a scenario's functions reach through variables instead of their argument. Each thread loads
 * the module anew, so such memory is not shared. Only the inspector can read the variables of a closure.
 */
import type { Runtime } from 'node:inspector';
import type { Session } from 'node:inspector/promises';
import { types } from 'node:util';
import { analyze } from 'eslint-scope';
import { functionSource, ownEntries, ownValue, prototypeChain } from '../io/own-data.ts';
import { methodOf, nodesOf } from '../kernel/dialect/nodes.ts';
import { sharedRanges } from '../machine/memory/shared-ranges.ts';
import { parseFunction } from './function-source.ts';
import type { Prepared } from './prepare.ts';

/** What a function's source shows. */
interface Uses {
  readonly variables: Set<string>;
  readonly mayWrite: boolean;
}

const WRITING_METHOD = /^(?:set|write|fill$|copy|sort$|reverse$|encodeInto$)/;

type Properties = Runtime.GetPropertiesReturnType & { readonly privateProperties?: Runtime.PropertyDescriptor[] };

/** Values pass to and from the inspector through this global. */
const EXCHANGE = 'crosscoreInspected';

/**
 * Returns the names of the variables that hold shared memory, unless the functions only read it. It follows calls into the
 * user's files, but not into packages. Call it in a worker of its own.
 */
export async function capturedMemory(functions: readonly object[], { files }: Prepared): Promise<string[]> {
  if (!process.features.inspector) return [];
  const session = new (await import('node:inspector/promises')).Session();
  session.connect();
  const isUsers = (run: object): boolean => files.values().some(({ source }) => source.includes(functionSource(run)));

  const reached = new Set(functions);
  const captured = new Set<string>();
  let mayWrite = false;
  for (const run of reached) {
    const use = usesOf(run);
    mayWrite ||= use.mayWrite;
    for (const [name, value] of await capturedObjects(session, run, use.variables)) {
      const methods = Object.values(Object.getOwnPropertyDescriptors(plainPart(value))).map((field) => field.value);
      for (const callee of [value, ...methods])
        if (typeof callee === 'function' && isUsers(callee)) reached.add(callee);
      const statics = typeof value === 'function' ? ownEntries(value) : [];
      if (sharedRanges([value, statics, await privateObjects(session, value)], types.isProxy).length > 0)
        captured.add(name);
      mayWrite ||= !(reached.has(value) || isData(value)); // its code is unknown
    }
  }
  session.disconnect();
  return mayWrite ? [...captured] : [];
}

function isData(value: object): boolean {
  return types.isAnyArrayBuffer(value) || ArrayBuffer.isView(value);
}

/** An array has no methods of the user's, and may be huge. A proxy would run its traps. */
function plainPart(value: object): object {
  return types.isProxy(value) || Array.isArray(value) || ArrayBuffer.isView(value) ? {} : value;
}

/** A word that is only passed to `Atomics.wait` serves to sleep, and need not be shared. */
function usesOf(run: object): Uses {
  const program = parseFunction(run);
  if (program === undefined) return { variables: new Set(), mayWrite: true };
  const sleptOn = new Set<unknown>();
  let mayWrite = false;
  for (const { node } of nodesOf(program)) {
    if (node.type === 'AssignmentExpression') mayWrite ||= node.left.type !== 'Identifier';
    if (node.type === 'UpdateExpression') mayWrite ||= node.argument.type !== 'Identifier';
    if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') continue;
    const { object, property } = node.callee;
    if (methodOf(node, 'Atomics') === 'wait') sleptOn.add(object).add(node.arguments[0]);
    mayWrite ||= property.type === 'Identifier' && WRITING_METHOD.test(property.name);
  }
  const references = analyze(program as never, { ecmaVersion: 2026 }).globalScope?.through ?? [];
  const names = references
    .filter(({ identifier }) => !sleptOn.has(identifier))
    .map(({ identifier }) => identifier.name);
  const variables = new Set(names);
  return { variables, mayWrite: mayWrite || variables.has('Atomics') };
}

async function capturedObjects(
  session: Session,
  run: object,
  names: ReadonlySet<string>,
): Promise<Map<string, object>> {
  const { internalProperties = [] } = await propertiesOf(session, await toRemote(session, run));
  const scopesId = internalProperties.find(({ name }) => name === '[[Scopes]]')?.value?.objectId;
  const objects = new Map<string, object>();
  if (scopesId === undefined) return objects;
  // The scopes are read here, because the inspector describes each value that it lists, and calls an error's getters for that.
  const { local } = await fromRemote(session, scopesId);
  const scopes = Array.from(local as ArrayLike<{ readonly object: object }>);
  const missing = new Set(names);
  // The innermost scope comes first, and the global one last.
  for (const scope of scopes.slice(0, -1))
    for (const [name, value] of ownEntries(scope.object))
      if (missing.delete(name) && Object(value) === value) objects.set(name, value as object);
  return objects;
}

async function privateObjects(session: Session, instance: object): Promise<object[]> {
  const classes = prototypeChain(instance).map((prototype) => ownValue(prototype, 'constructor'));
  if (![instance, ...classes].some((type) => functionSource(type).includes('#'))) return [];
  const { privateProperties = [] } = await propertiesOf(session, await toRemote(session, plainPart(instance)));
  const objects: object[] = [];
  for (const { value } of privateProperties)
    if (value?.objectId) objects.push((await fromRemote(session, value.objectId)).local);
  return objects;
}

async function propertiesOf(session: Session, remote: Runtime.RemoteObject | undefined): Promise<Properties> {
  if (remote?.objectId === undefined) return { result: [] };
  return session.post('Runtime.getProperties', { objectId: remote.objectId, ownProperties: true });
}

async function toRemote(session: Session, value: object): Promise<Runtime.RemoteObject> {
  Reflect.set(globalThis, EXCHANGE, value);
  return (await session.post('Runtime.evaluate', { expression: EXCHANGE })).result;
}

/** The value is wrapped, because returning a promise would wait for it, and returning a query builder would run it. */
async function fromRemote(session: Session, objectId: string): Promise<{ local: object }> {
  await session.post('Runtime.callFunctionOn', {
    objectId,
    functionDeclaration: `function () { ${EXCHANGE} = this; }`,
  });
  return { local: Reflect.get(globalThis, EXCHANGE) };
}
