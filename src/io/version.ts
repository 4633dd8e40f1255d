import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from './paths.mjs';

/** The version of crosscore in this checkout or package. */
export function versionOf(project: string = PROJECT): string {
  return JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).version;
}
