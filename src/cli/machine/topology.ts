/** `npm run topology`: shows the machine's CPUs and what they share. Imports little, to start fast. */

import { existsSync } from 'node:fs';
import { shellWord } from '../../io/shell-word.ts';
import { readQuota } from '../../library/cgroups/quota.ts';
import { readModel } from '../../machine/environment/cpu-info.ts';
import { readCaches } from '../../machine/topology/cache-sizes.ts';
import { readTopology } from '../../machine/topology.ts';
import { openSource } from '../../machine/topology-source.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { topologyJson } from './topology-json.ts';
import { topologyText } from './topology-text.ts';

const FLAGS = {
  from: {
    type: 'string',
    what: "another machine: a folder with its sys/ and proc/, a .json.gz recording, or 'node:2 package:1 l3:2 core:4 pu:2'",
  },
  json: {
    type: 'boolean',
    what: 'print one JSON object: counts, CPUs, caches, nodes, kinds, allowed CPUs, warnings',
  },
} as const satisfies Flags;

export default {
  usage: '[flags]',
  flags: FLAGS,
  examples: ['--json', "--from 'node:2 core:4 pu:2'"],
  notes: [
    'A synthetic machine is a list of levels from the outside in, each with its count per unit of the previous level. The order is package, die, l3, l2, core, pu. Any level may be omitted, die and l3 may be swapped, and node may be anywhere before l2.',
    'In JSON, counts covers all online CPUs, and allowed.counts those that this process may use. A count is 0 if it is unknown or if the machine has no separate level: dies is 0 unless a package has several. The number of NUMA nodes includes those with memory but no CPUs.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const from = args.text('from');
  if (args.words.length > 0) {
    // Rejoin the levels of an unquoted spec.
    const [first] = args.words;
    const machine = first.includes(':') ? [...(from === undefined ? [] : [from]), ...args.words].join(' ') : first;
    throw new UsageError(`Expected flags only, found '${first}': write --from ${shellWord(machine)} to read it.`);
  }
  const path = from && fromCaller(from);
  const { read, source, title } = openSource(path && existsSync(path) ? path : from);
  const topology = readTopology(read, source);
  const about = { title, model: readModel(read, topology), caches: readCaches(read, topology), quota: readQuota(read) };
  const output = new Output(false, new AbortController());
  const lines = args.has('json')
    ? [JSON.stringify(topologyJson(topology, about.caches, about.model, about.quota))]
    : topologyText(topology, about, output.columns);
  for (const line of lines) output.line(line);
  return EXIT.done;
}
