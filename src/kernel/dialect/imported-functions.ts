import { readFileSync } from 'node:fs';
import { importedPath } from '../../io/paths.mjs';
import { KINDS } from '../kinds.ts';
import { declaredSignature } from './annotation.ts';
import type { Kind, Signature } from './check.ts';
import { parseKernel } from './source.ts';

/** Every kind's functions take words and numbers, at most this many. */
const NUMBERS: readonly Kind[] = Array.from({ length: 8 }, () => 'i32');

/** A function has the same result in all kinds that have it. */
const SUBJECT: ReadonlyMap<string, Signature> = new Map(
  Object.values(KINDS).flatMap(({ functions }) =>
    Object.entries(functions).map(([name, { returns }]) => [
      name,
      { params: NUMBERS, returns: returns === 'promise' ? 'unknown' : fromElsewhere(returns) },
    ]),
  ),
);

/** The functions that a file exports; none if it cannot be read, which the builder reports. */
export function importedFunctions(importer: string, specifier: string): ReadonlyMap<string, Signature> {
  if (specifier === '#subject') return SUBJECT;
  const functions = new Map<string, Signature>();
  const path = importedPath(specifier, importer);
  try {
    const source = parseKernel(path, readFileSync(path, 'utf8'));
    for (const statement of source.program.body) {
      if (statement.type !== 'ExportNamedDeclaration' || statement.declaration?.type !== 'FunctionDeclaration')
        continue;
      const { params, returns } = declaredSignature(source, statement.declaration);
      functions.set(statement.declaration.id.name, { params, returns: fromElsewhere(returns) });
    }
  } catch {}
  return functions;
}

function fromElsewhere(returns: Kind): Kind {
  return returns === 'i32' ? 'imported-i32' : returns;
}
