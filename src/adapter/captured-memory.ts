/**
 * Finds shared memory that a scenario's functions reach through variables instead of their argument. Each thread loads
 * the module anew, so such memory is not shared. Only the inspector can read the variables of a closure.
 */
import type { Runtime } from 'node:inspector';
import type { Session } from 'node:inspector/promises';
import { analyze } from 'eslint-scope';
import { methodOf, nodesOf } from '../kernel/dialect/nodes.ts';
import { sharedRanges } from '../machine/memory/shared-ranges.ts';
import { parseFunction } from './function-source.ts';
import type { Prepared } from './prepare.ts';

export interface MemoryUse {
  /** The names of the variables that hold shared memory. */
  readonly captured: readonly string[];
  readonly usesAtomics: boolean;
}

type Properties = Runtime.GetPropertiesReturnType & { readonly privateProperties?: Runtime.PropertyDescriptor[] };

/** Values pass to and from the inspector through this global. */
const EXCHANGE = 'crosscoreInspected';

/** Call it in a worker of its own. It follows calls into the user's files, but not into packages. */
export async function memoryUseOf(functions: readonly object[], { files }: Prepared): Promise<MemoryUse> {
  if (!process.features.inspector) return { captured: [], usesAtomics: false };
  const session = new (await import('node:inspector/promises')).Session();
  session.connect();
  const isUsers = (run: object): boolean =>
    files.values().some(({ source }) => source.includes(Function.prototype.toString.call(run)));

  const reached = new Set(functions);
  const captured = new Set<string>();
  let usesAtomics = false;
  for (const run of reached) {
    const names = freeVariables(run);
    usesAtomics ||= names.has('Atomics');
    for (const [name, value] of await capturedObjects(session, run, names)) {
      const methods = Object.values(Object.getOwnPropertyDescriptors(plainPart(value))).map((field) => field.value);
      for (const callee of [value, ...methods])
        if (typeof callee === 'function' && isUsers(callee)) reached.add(callee);
      if (sharedRanges([value, await privateObjects(session, value)]).length > 0) captured.add(name);
    }
  }
  session.disconnect();
  return { captured: [...captured], usesAtomics };
}

/** An array has no methods of the user's, and may be huge. */
function plainPart(value: object): object {
  return Array.isArray(value) || ArrayBuffer.isView(value) ? {} : value;
}

/** A word that is only passed to `Atomics.wait` serves to sleep, and need not be shared. */
function freeVariables(run: object): Set<string> {
  const program = parseFunction(run);
  if (program === undefined) return new Set();
  const sleptOn = new Set<unknown>();
  for (const { node } of nodesOf(program))
    if (
      node.type === 'CallExpression' &&
      node.callee.type === 'MemberExpression' &&
      methodOf(node, 'Atomics') === 'wait'
    )
      sleptOn.add(node.callee.object).add(node.arguments[0]);
  const references = analyze(program as never, { ecmaVersion: 2026 }).globalScope?.through ?? [];
  return new Set(
    references.filter(({ identifier }) => !sleptOn.has(identifier)).map(({ identifier }) => identifier.name),
  );
}

async function capturedObjects(
  session: Session,
  run: object,
  names: ReadonlySet<string>,
): Promise<Map<string, object>> {
  const { internalProperties = [] } = await propertiesOf(session, await toRemote(session, run));
  const scopes = await propertiesOf(session, internalProperties.find(({ name }) => name === '[[Scopes]]')?.value);
  const missing = new Set(names);
  const objects = new Map<string, object>();
  // The innermost scope comes first, and the global one last.
  for (const scope of scopes.result.filter(({ enumerable }) => enumerable).slice(0, -1))
    for (const { name, value } of (await propertiesOf(session, scope.value)).result)
      if (missing.delete(name) && value?.objectId) objects.set(name, await fromRemote(session, value.objectId));
  return objects;
}

async function privateObjects(session: Session, instance: object): Promise<object[]> {
  const { privateProperties = [] } = await propertiesOf(session, await toRemote(session, plainPart(instance)));
  const objects: object[] = [];
  for (const { value } of privateProperties)
    if (value?.objectId) objects.push(await fromRemote(session, value.objectId));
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

async function fromRemote(session: Session, objectId: string): Promise<object> {
  await session.post('Runtime.callFunctionOn', {
    objectId,
    functionDeclaration: `function () { ${EXCHANGE} = this; }`,
  });
  return Reflect.get(globalThis, EXCHANGE);
}
