/** Maps the lines of a compiled file, such as that of a package, to its sources. */
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, relative, resolve } from 'node:path';
import { PROJECT } from '../../../io/paths.mjs';
import { firstColumn, type Place } from '../bundle.ts';

/** Instrumentation shifts the columns, so a place within a line of minified code is unknown. */
const MAX_LINE_LENGTH = 500;
const COMMENT = '//# sourceMappingURL=';

/** The function returns undefined for a line without a known source. It reads the map when it is first called. */
export function originalPlaces(path: string, lines: readonly string[]): (line: number) => Place | undefined {
  let lookUp: ((line: number) => Place | undefined) | undefined;
  const known = new Map<number, Place | undefined>();
  return (line) => {
    lookUp ??= readMap(path, lines) ?? (() => undefined);
    if (!known.has(line)) known.set(line, lines[line - 1]?.length <= MAX_LINE_LENGTH ? lookUp(line) : undefined);
    return known.get(line);
  };
}

function readMap(path: string, lines: readonly string[]): ((line: number) => Place | undefined) | undefined {
  const url = lines
    .findLast((line) => line.startsWith(COMMENT))
    ?.slice(COMMENT.length)
    .trim();
  if (!url) return undefined;
  const inline = /^data:.*?;base64,(.*)/.exec(url)?.[1];
  const mapPath = inline ? path : resolve(dirname(path), url);
  try {
    const payload = JSON.parse(String(inline ? Buffer.from(inline, 'base64') : readFileSync(mapPath)));
    const map = new SourceMap(payload);
    return (line) => {
      const found = map.findEntry(line - 1, firstColumn(lines[line - 1]));
      if (!('originalSource' in found) || !found.originalSource || found.generatedLine !== line - 1) return undefined;
      const file = resolve(dirname(mapPath), payload.sourceRoot ?? '', found.originalSource);
      const embedded: string | undefined = payload.sourcesContent?.[payload.sources.indexOf(found.originalSource)];
      const source = embedded ?? (existsSync(file) ? readFileSync(file, 'utf8') : undefined);
      const text = source?.split('\n')[found.originalLine] ?? lines[line - 1];
      return { file: relative(PROJECT, file), line: found.originalLine + 1, text: text.trim() };
    };
  } catch {
    return undefined; // many packages name a map that they do not ship
  }
}
