import { readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import type { MachineInfo } from '../types.ts';

/** Libraries that affect measurements. */
const MEASURING = ['tinybench', 'piscina', 'koffi', 'assemblyscript'];

/** Versions and options of Node, V8 and libuv. Option values that look like paths or URLs are left out. */
export function describeRuntime(execArgv: readonly string[], nodeOptions: string): MachineInfo['runtime'] {
  const options = safeOptions(nodeOptions.split(/\s+/));
  return {
    node: process.versions.node,
    v8: process.versions.v8,
    uv: process.versions.uv,
    execArgv: safeOptions(execArgv).map(([name, value]) => (value === true ? name : `${name}=${value}`)),
    flags: Object.fromEntries(options),
  };
}

/** Installed versions by package name. */
export function packageVersions(): Record<string, string> {
  const versions: Record<string, string> = {};
  for (const name of MEASURING) {
    try {
      const manifest = findPackageJSON(name, import.meta.url);
      if (manifest) versions[name] = JSON.parse(readFileSync(manifest, 'utf8')).version;
    } catch {
      // Not installed: left out.
    }
  }
  return versions;
}

/** Drops words that are not options: separate values such as module paths or code. */
function safeOptions(words: readonly string[]): [string, string | true][] {
  return words
    .filter((word) => word.startsWith('-'))
    .map((word): [string, string | true] => {
      const [name, ...value] = word.split('=');
      const text = value.join('=');
      return [name, text === '' || /[/\\]/.test(text) ? true : text];
    });
}
