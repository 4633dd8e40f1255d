/** The table of the simulator's errors, as `npm run machines -- --check` finds them for the gallery's real machines. */
import { markdownTable } from '../../src/io/markdown-table.ts';
import type { Registry } from '../../src/kernel/registry.ts';
import { compareGallery, errorTable } from '../../src/simulate/check/gallery.ts';
import { galleryCases } from '../../src/simulate/check/gallery-cases.ts';

export async function renderModelErrors(registry: Registry): Promise<string> {
  const cases = await Array.fromAsync(compareGallery(registry, galleryCases()));
  const [head, ...rows] = errorTable(cases);
  return markdownTable(head, rows);
}
