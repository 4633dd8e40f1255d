/** Folders and zip files of submissions. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { create } from 'tar';
import { ZipFile } from 'yazl';
import { IS_WINDOWS } from '../../on-this-system.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

export type Tree = Readonly<Record<string, string | Buffer>>;

/** A path that ends in `/` is an empty folder. */
export function folderWith(tree: Tree): string {
  const root = temporaryFolder();
  for (const [path, content] of Object.entries(tree)) {
    mkdirSync(dirname(join(root, `${path}x`)), { recursive: true });
    if (!path.endsWith('/')) writeFileSync(join(root, path), content);
  }
  return root;
}

export function zipOf(tree: Tree): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [path, content] of Object.entries(tree)) zip.addBuffer(Buffer.from(content), path);
  zip.end();
  return buffer(zip.outputStream);
}

/** Written by the system's tar, which is independent of the package that reads it; on Windows, which may lack it, by that package. */
export function tarOf(tree: Tree, flags = '-cz'): Buffer {
  const cwd = folderWith(tree);
  if (!IS_WINDOWS) return execFileSync('tar', [`${flags}f`, '-', '.'], { cwd });
  const file = join(temporaryFolder(), 'archive');
  create({ cwd, file, gzip: flags.includes('z'), sync: true }, ['.']);
  return readFileSync(file);
}
