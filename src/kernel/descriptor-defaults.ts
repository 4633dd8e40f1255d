import { basename } from 'node:path';

const omissions = new WeakMap<object, readonly string[]>();

/** Adds the fields that only the catalogue and traces need to a user's descriptor, where it lacks them. */
export function completeDescriptor<Descriptor extends object>(descriptor: Descriptor, path: string): Descriptor {
  const name = basename(path, '.ts');
  const defaults = {
    name,
    title: name,
    family: 'own',
    progress: 'blocking',
    useWhen: 'it is your own',
    sources: [],
    restrictions: [],
    freeRunning: [],
    layout: {},
  };
  const omitted = Object.entries(defaults).filter(([field]) => !(field in descriptor));
  for (const [field, value] of omitted) Reflect.set(descriptor, field, value);
  if (omitted.length > 0)
    omissions.set(
      descriptor,
      omitted.map(([field]) => field),
    );
  return descriptor;
}

/** Returns the fields that `completeDescriptor` has added. Their values say nothing about the algorithm. */
export function omittedFields(descriptor: object): readonly string[] {
  return omissions.get(descriptor) ?? [];
}
