/**
 * Copies the documentation of a contract's functions into the types of every algorithm that keeps it, where editors show
 * it. Part of `npm run build`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const CONTRACT_PART =
  /readonly kind: '(?<kind>[\w-]+)'|^ {4}(?<text>\/\*\*(?:(?!\*\/)[\s\S])*\*\/)\n {4}(?<name>\w+)\??\(/gm;

/** @param {string} folder - the compiled form of src/. */
export function documentTypes(folder) {
  /** By kind and function, such as `ring tryPush`. */
  const texts = new Map();
  for (const file of readdirSync(join(folder, 'contracts')).filter((name) => name.endsWith('.d.ts'))) {
    let current;
    for (const { groups } of readFileSync(join(folder, 'contracts', file), 'utf8').matchAll(CONTRACT_PART)) {
      if (groups.kind) current = groups.kind;
      else texts.set(`${current} ${groups.name}`, groups.text.replaceAll(/^ {4}/gm, ''));
    }
  }

  for (const file of readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.d.ts'))) {
    const types = readFileSync(join(folder, file), 'utf8');
    const [, kind] = /^ {4}kind: "([\w-]+)";$/m.exec(types) ?? [];
    const documented = types.replaceAll(/(?<!\*\/\n)^export declare function (\w+)/gm, (declaration, name) => {
      const text = texts.get(`${kind} ${name}`);
      return text === undefined ? declaration : `${text}\n${declaration}`;
    });
    if (documented !== types) writeFileSync(join(folder, file), documented);
  }
}
