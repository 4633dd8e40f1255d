import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ContractError, PROJECT } from '../kernel/registry.ts';
import type { LabSpec } from './spec.ts';

const LABS = join(PROJECT, 'labs');

/** The folder is the list. Folders without `lab.ts` hold lessons and exercises. */
export function labNames(): string[] {
  return readdirSync(LABS)
    .filter((name) => existsSync(join(LABS, name, 'lab.ts')))
    .sort();
}

/** Loads no other lab. @throws ContractError */
export async function findLab(name: string): Promise<LabSpec> {
  const path = join(LABS, name, 'lab.ts');
  if (!labNames().includes(name)) throw new ContractError(`There is no lab '${name}'.`);
  const lab = await importLabFile<LabSpec>(path);
  if (lab.name !== name)
    throw new ContractError(`${path}: expected name '${name}' like the folder, found '${lab.name}': correct it.`);
  if (!Array.isArray(lab.sections) || typeof lab.threads !== 'function' || typeof lab.question !== 'string')
    throw new ContractError(`${path}: a lab needs a question, a function threads() and an array of sections.`);
  rejectRemovedFields(lab, path);
  return lab;
}

/** Node.js does not check types, so a run would ignore these fields without a word. */
function rejectRemovedFields({ overview = { tables: [] }, sections }: LabSpec, path: string): void {
  const reject = (owner: object, name: string, field: string, replacement: string): void => {
    if (field in owner)
      throw new ContractError(
        `${path}: ${name} declares \`${field}\`, which is no longer supported. Declare ${replacement} instead.`,
      );
  };
  reject(overview, 'the overview', 'decide', '`overview.findings` or `overview.choice`');
  for (const section of sections) {
    const name = `section '${section.id}'`;
    reject(section, name, 'advice', '`overview.choice`');
    reject(section, name, 'answers', '`overview.findings` or the section’s `takeaways`');
    reject(section, name, 'claims', '`overview.findings`');
    for (const takeaway of section.takeaways ?? [])
      reject(takeaway, `a takeaway of ${name}`, 'code', '`overview.choice`');
  }
}

/**
 * Every lab of the project, by name.
 *
 * @param onFailure - gets the error of each lab that cannot be loaded, which is left out. Absent: the error is thrown.
 */
export async function findLabs(onFailure?: (error: ContractError) => void): Promise<Map<string, LabSpec>> {
  const leaveOut = onFailure && ((error: ContractError): undefined => void onFailure(error));
  const labs = await Promise.all(labNames().map((name) => findLab(name).catch(leaveOut)));
  return new Map(labs.flatMap((lab) => (lab ? [[lab.name, lab] as const] : [])));
}

/** The default export of one of a lab's files. @throws ContractError */
export async function importLabFile<T>(path: string): Promise<T> {
  const exports = await import(pathToFileURL(path).href).catch((cause: unknown) => {
    const [place] = /\/labs\/[^\s:]+\.ts:\d+/.exec(String((cause as Error | null)?.stack)) ?? [];
    const lines = [
      `${path} cannot be loaded: ${cause}${place ? ` (${place.slice(1)})` : ''}`,
      'Of crosscore, a lab should import only what src/lab.ts exports. See "Adding a lab" in CONTRIBUTING.md, and CHANGELOG.md for names that are gone.',
    ];
    throw new ContractError(lines.join('\n'), { cause });
  });
  if (!exports.default) throw new ContractError(`${path} has no default export.`);
  return exports.default;
}
