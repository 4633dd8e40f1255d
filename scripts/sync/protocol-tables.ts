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
  const bugs = found.flatMap(({ protocol: { name }, bugs }) =>
    bugs.map((bug, nth) => [
      nth === 0 ? `[\`${name}\`](../../src/replication/bugs/${name}.ts)` : '',
      `\`${bug.name}\``,
      bug.source,
    ]),
  );
  return {
    protocols: markdownTable(['protocol', 'consistency', 'source', 'leaves out'], protocols),
    bugs: markdownTable(['protocol', '`--bug`', 'source of the bug, or of the rule that it breaks'], bugs),
  };
}
