/** Names the cells of a replayed run as the user's source does. */
import type { Origin, Replayed } from './check.ts';
import type { Kind } from './history.ts';
import { FILES_BUFFER } from './node/fs-calls.ts';
import { DATA_BUFFER } from './programs/program.ts';

interface Access {
  readonly cell: number;
  readonly isPlain: boolean;
  /** The expressions in its source line that it may come from. */
  readonly candidates: readonly string[];
  /** The cells that the thread accesses in this execution of the line. */
  readonly lineCells: ReadonlySet<number>;
}

/** Leaves out a cell whose name is ambiguous. */
export function cellNames(replayed: Replayed): Map<number, string> {
  const names = new Map<number, string>();
  const accesses = accessesOf(replayed);
  for (const { step } of replayed.log)
    if (step?.kind === 'receive') names.set(step.cell, 'the length of a message queue');
  for (const { cell } of accesses) {
    const { buffer, byte } = replayed.machine.memory.cells[cell];
    if (buffer === FILES_BUFFER) names.set(cell, 'the version of the files');
    if (buffer === DATA_BUFFER) names.set(cell, `data[${byte / 4}]`);
  }
  const assign = ({ cell, isPlain }: Access, candidates: readonly string[]): void => {
    if (names.has(cell) || candidates.length !== 1) return;
    const [name] = candidates;
    const earlier = [...names.values()].filter((other) => other.split('#')[0] === name).length;
    if (earlier === 0) names.set(cell, name);
    // Two instances of one class. Plain accesses are not numbered: one element may be several cells.
    else if (!isPlain) names.set(cell, `${name}#${earlier + 1}`);
  };
  // A line that names the index comes first.
  for (const access of accesses) if (/\[[A-Z]/.test(access.candidates[0])) assign(access, access.candidates);
  for (const access of accesses) assign(access, access.candidates);
  // In `items[state[HEAD]]`, the cell that is not `state[HEAD]` is the item.
  for (const access of accesses) {
    const taken = [...access.lineCells].map((cell) => names.get(cell));
    const remaining = access.candidates.filter((name) => !taken.includes(name));
    assign(access, remaining);
  }
  return names;
}

function accessesOf({ log, machine, origins }: Replayed): Access[] {
  const lines = machine.threads.map(() => ({ places: '', cells: new Set<number>() }));
  return log.flatMap(({ thread, step }) => {
    const origin = step && origins.get(step);
    if (!step || !origin || step.cell < 0) return [];
    const places = origin.places.map(({ file, line }) => `${file}:${line}`).join();
    if (lines[thread.id].places !== places) lines[thread.id] = { places, cells: new Set() };
    const { cell, kind } = step;
    const lineCells = lines[thread.id].cells.add(cell);
    return [{ cell, isPlain: isPlain(kind), candidates: namesInSource(kind, origin), lineCells }];
  });
}

function isPlain(kind: Kind): boolean {
  return kind === 'read' || kind === 'write';
}

/** `state[LOCKED]` for `Atomics.load(this.state, LOCKED)`, `slots[3]` for `slots[i]`. Includes nested expressions. */
function namesInSource(kind: Kind, { places, index }: Origin): string[] {
  const view = isPlain(kind)
    ? String.raw`([\w$]+)\[(?![\w$]+\]\.)`
    : String.raw`Atomics\.${kind}(?:Async)?\(\s*(?:[\w$[\]]+\.#?)*([\w$]+),\s*`;
  const pattern = new RegExp(String.raw`${view}([A-Z][A-Z\d_]*(?=\s*[\],)]))?`, 'g');
  const matches = [...(places[0]?.text ?? '').matchAll(pattern)];
  return [...new Set(matches.map(([, name, constant]) => `${name}[${constant ?? index}]`))];
}
