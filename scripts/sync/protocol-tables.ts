/** The generated blocks of docs/reference/replication.md. */
import { markdownTable } from '../../src/io/markdown-table.ts';
import type { FoundProtocol } from '../../src/replication/find.ts';

export function protocolBlocks(found: readonly FoundProtocol[]): Record<string, string> {
  const protocols = found.map(({ protocol: { name, title, consistency, source, omits } }) => [
    `[\`${name}\`](../../src/replication/protocols/${name}.ts): ${title}`,
    consistency,
    source,
    omits.join('; '),
  ]);
  const bugs = found.map(({ protocol: { name }, bugs }) => [
    `[\`${name}\`](../../src/replication/bugs/${name}.ts)`,
    bugs.map((bug) => `\`${bug.name}\``).join(', '),
  ]);
  return {
    protocols: markdownTable(['protocol', 'consistency', 'source', 'leaves out'], protocols),
    bugs: markdownTable(['protocol', '`--bug`'], bugs),
  };
}
