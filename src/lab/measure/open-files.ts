/** A parked thread keeps its sockets and files open, and with them any port or file lock that another visit needs. */
import { readdirSync, readlinkSync } from 'node:fs';

const FOLDER = '/proc/self/fd';
/** Every thread has these, for its event loop and its statistics. */
const HARMLESS = /^(?:anon_inode:|pipe:|\/proc\/|\/sys\/|\/dev\/(?:null|u?random)$)/;

/** Returns a function that tells whether any of its calls has found a new socket or file open. Only Linux can deny that. */
export function watchOpenFiles(): () => boolean {
  const before = openFiles();
  if (before === null) return () => true;
  let hasFound = false;
  return () => {
    hasFound ||= !openFiles()?.isSubsetOf(before);
    return hasFound;
  };
}

function openFiles(): Set<string> | null {
  try {
    return new Set(readdirSync(FOLDER).flatMap((descriptor) => describe(descriptor) ?? []));
  } catch {
    return null;
  }
}

function describe(descriptor: string): string | null {
  try {
    const target = readlinkSync(`${FOLDER}/${descriptor}`);
    return HARMLESS.test(target) ? null : `${descriptor} ${target}`;
  } catch {
    return null; // it has been closed
  }
}
