/** Names a cache line after the variables that make it move. */
import type { SubjectSpec } from '../../contract.ts';
import { GUARDED } from '../../lab/harness/protocol.ts';
import type { CellProgram } from '../program.ts';
import type { Trace } from '../trace.ts';

/**
 * Constants are left out. So are private variables, unless the line has no others: that is false sharing.
 *
 * @param namesAll - leaves out nothing that a thread accesses, since a constant on a moving line causes transfers too.
 */
export function variableNamer(
  { words }: Trace,
  { control, instances: [instance] }: CellProgram,
  layout: SubjectSpec['layout'],
  lineWords: number,
  namesAll: boolean,
): (line: number) => string {
  const variables = Object.keys(layout).sort((a, b) => layout[a] - layout[b]);
  const variableAt = (address: number): string => {
    if (address < instance.at) return address === control.at + GUARDED ? 'data' : 'harness';
    const word = address - instance.at;
    return variables.findLast((name) => layout[name] <= word)?.toLowerCase() ?? `line ${Math.floor(word / lineWords)}`;
  };
  return (line) => {
    const addresses = Array.from({ length: lineWords }, (_, word) => line * lineWords + word);
    const accessed = addresses.filter((address) => words.has(address));
    const written = accessed.filter((address) => words.get(address)?.isWritten);
    const shared = written.filter((address) => words.get(address)?.isShared);
    const candidates = namesAll ? [accessed] : [shared, written];
    const causes = candidates.find(({ length }) => length > 0) ?? [addresses[0]];
    return [...new Set(causes.map(variableAt))].join(' + ');
  };
}
