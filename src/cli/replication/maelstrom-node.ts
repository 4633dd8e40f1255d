/** `crosscore maelstrom node`: one of our protocols, or a node program, as a Maelstrom node. */
import { Console } from 'node:console';
import { asProtocol, defaultExportOf, errorText, isNodeProgram } from '../../nemesis/load.ts';
import { findProtocols } from '../../replication/find.ts';
import { type Served, serve } from '../../replication/maelstrom/serve.ts';
import { type Arguments, wholeNumber } from '../terminal/arguments.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { protocolNamed } from './protocol-named.ts';

const ROUND_TRIP_MS = 50;

export default {
  summary: 'run a protocol or a node program as a Maelstrom node, on standard input and output',
  usage: 'node PROTOCOL|FILE [flags]',
  flags: {
    'round-trip': {
      type: 'string',
      what: `the longest round trip in ms, of which a protocol's timeouts are multiples (default: ${ROUND_TRIP_MS})`,
    },
  },
  notes: [
    'The default export of FILE is a protocol or a node program. Start the node with the crosscore command itself, because an npm script ' +
      'prints to standard output. It exits with 0 when its input ends, and with 4 if the program throws.',
  ],
  run,
} satisfies Command & { readonly summary: string };

async function run(args: Arguments): Promise<number> {
  if (args.words.length !== 1) throw new UsageError('Give one protocol or file, such as: maelstrom node raft');
  const roundTripMs = wholeNumber('round-trip', args.text('round-trip') ?? `${ROUND_TRIP_MS}`, 1, 60_000);
  const { path } = protocolNamed(args.words[0], await findProtocols());
  globalThis.console = new Console(process.stderr); // standard output is the network
  let served: Served;
  try {
    const exported = await defaultExportOf(path);
    served = isNodeProgram(exported) ? { program: exported } : { protocol: asProtocol(path, exported), roundTripMs };
  } catch (error) {
    throw new UsageError(errorText(path, error));
  }
  const log = (line: string): unknown => process.stderr.write(`${line}\n`);
  try {
    await serve(served, { input: process.stdin, write: (line) => process.stdout.write(`${line}\n`), log });
    return EXIT.done;
  } catch (error) {
    log(errorText(path, error));
    process.stdin.destroy();
    return EXIT.incorrect;
  }
}
