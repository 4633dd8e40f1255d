/** Finds out whether an exported function runs outside strict mode. */
import { readFileSync } from 'node:fs';
import Module from 'node:module';
import { types } from 'node:util';
import type { Body } from './bound-bodies.ts';

const LEADING_COMMENTS = /^(\s+|#!.*|\/\/.*|\/\*[\s\S]*?\*\/)*/;
const USE_STRICT = /(['"])use strict\1/;
/** This is valid in place of an arrow function or a method, but only outside strict mode. */
const SLOPPY_FUNCTION = ' function () { with ({}); }';

export function isSloppy(name: string, body: Body): boolean {
  try {
    // Reading `caller` throws for strict functions, but also for all arrow functions and methods.
    return body.caller !== undefined;
  } catch {
    return body.prototype === undefined && isInSloppyModule(name, body);
  }
}

function isInSloppyModule(name: string, body: Body): boolean {
  const code = String(body);
  if (USE_STRICT.test(code)) return false;
  try {
    return commonJsFilesExporting(name, body).some((file) => {
      const source = readSource(file);
      return source.includes(code) && !isInStrictScope(code, source);
    });
  } catch {
    return false; // another module's exports may be a proxy that throws
  }
}

function readSource(file: string): string {
  try {
    return readFileSync(file, 'utf8').replace(LEADING_COMMENTS, '');
  } catch {
    return ''; // the file is gone, or the process may not read it
  }
}

/** A bundle may have a directive in the wrapper of each module. The parser knows whether one applies to the function. */
function isInStrictScope(code: string, source: string): boolean {
  const directiveAt = source.search(USE_STRICT);
  if (directiveAt <= 0) return directiveAt === 0;
  try {
    new Function(source.replace(code, SLOPPY_FUNCTION)); // It is never called.
    return false;
  } catch (error) {
    return error instanceof SyntaxError;
  }
}

/** Bundlers export through getters. Any getter of that name counts, because calling it could have side effects. */
function commonJsFilesExporting(name: string, body: Body): string[] {
  const { cache } = Module.createRequire(process.execPath);
  return Object.keys(cache).filter((file) => {
    const exported = Object(cache[file]?.exports);
    if (types.isModuleNamespaceObject(exported)) return false;
    const property = Object.getOwnPropertyDescriptor(exported, name);
    return exported === body || property?.value === body || property?.get !== undefined;
  });
}
