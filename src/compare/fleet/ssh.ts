/** A fleet of machines that ssh reaches. Results and output come back over the connection, so no folder need be shared. */
import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { posixWord } from '../../io/shell-word.ts';
import { writeWhole } from '../../io/write.ts';
import { readResults } from '../../results/format/read-result.ts';
import { SUITE_FOLDER } from '../../results/format/suite-result.ts';
import { errorLine, type MachineEnd, unfinished } from './machine-end.ts';
import { enterCheckout, logPath, type Measurement, scriptPath } from './machine-script.ts';

/** ssh refuses a command of ours if the user's configuration has a `RemoteCommand` for the host. */
const SSH_SETTINGS = ['BatchMode=yes', 'ConnectTimeout=10', 'ServerAliveInterval=15', 'RemoteCommand=none'];
const SSH_OPTIONS = [...SSH_SETTINGS.flatMap((setting) => ['-o', setting]), '--'];
/** The exit code of ssh itself. */
const NO_CONNECTION = 255;
/** Where a host that does not see `--out` keeps its own copy of the results, relative to its checkout. */
const REMOTE_OUT = 'reports/fleet';
/** A line of the lab's `--json` output. */
const EVENT = /^\{"type":"(\w+)"/;

/** What a person would type to run the script on a host that shares its folder. With a terminal (-tt), Ctrl-C reaches the lab. */
export function sshCommand(measurement: Measurement, host: string): string {
  const remote = `sh ${posixWord(scriptPath(measurement))} ${posixWord(machineName(host))}`;
  return ['ssh', '-tt', ...SSH_OPTIONS, host, remote].map(posixWord).join(' ');
}

/**
 * Resolves when all machines have ended.
 *
 * @param parallel - the maximum number of open connections.
 * @param signal - stops the labs, which keep their finished cells.
 */
export async function runOnHosts(
  measurement: Measurement,
  hosts: readonly string[],
  parallel: number,
  onEnd: (end: MachineEnd) => void,
  signal: AbortSignal,
): Promise<void> {
  const waiting = hosts.values(); // one iterator for all connections, so that each host is taken once
  const connection = async () => {
    for (const host of waiting)
      onEnd(
        signal.aborted
          ? { machine: host, problem: `${host} was not started.` }
          : await runOnHost(measurement, host, signal),
      );
  };
  await Promise.all(hosts.slice(0, parallel).map(connection));
}

async function runOnHost(measurement: Measurement, host: string, signal: AbortSignal): Promise<MachineEnd> {
  const machine = machineName(host);
  const ssh = spawn('ssh', ['-T', ...SSH_OPTIONS, host, remoteCommand(measurement, machine)], {
    detached: true, // Ctrl-C here would end the connection before the results have arrived
  });
  await once(ssh, 'spawn');
  ssh.stdin.on('error', () => {}); // it has ended
  const listener = addAbortListener(signal, () => ssh.stdin.end());
  const received = new Received(measurement, machine);
  for (const input of [ssh.stdout, ssh.stderr]) createInterface({ input }).on('line', (line) => received.add(line));
  const [code, killedBy] = await once(ssh, 'close');
  listener[Symbol.dispose]();
  return { machine, problem: problemOf(received, host, code === null ? killedBy : code) };
}

/**
 * One line, which any login shell passes on. The lab is stopped when standard input ends: after Ctrl-C, or when the
 * connection is lost. A host that sees the script shares its folder, and writes its reports there too.
 */
function remoteCommand(measurement: Measurement, machine: string): string {
  const { command, out } = measurement;
  const script = [
    ...enterCheckout(measurement),
    `out=${REMOTE_OUT}`,
    `[ -e ${posixWord(scriptPath(measurement))} ] && out=${posixWord(out)}`,
    'exec 3<&0',
    `${command} --json --label ${machine} --out "$out" & lab=$!`,
    '{ read -r line <&3; kill $lab; } >/dev/null 2>&1 & watcher=$!',
    'wait $lab',
    'code=$?',
    'kill $watcher 2>/dev/null',
    'exit $code',
  ];
  return `sh -c ${posixWord(script.join('; '))}`;
}

/** What a host sends: results are saved at once, and all text goes to its log. */
class Received {
  readonly log: string;
  readonly lines: string[] = [];
  hasStarted = false;
  results = 0;
  /** Why a result or the log could not be saved. */
  failure: string | null = null;
  readonly #folder: string;
  /** A suite's file holds the results of its labs. */
  readonly #fileEvent: 'result' | 'suite';

  constructor(measurement: Measurement, machine: string) {
    this.log = logPath(measurement, machine);
    this.#folder = join(measurement.out, measurement.lab);
    this.#fileEvent = measurement.lab === SUITE_FOLDER ? 'suite' : 'result';
  }

  add(line: string): void {
    const [, event] = EVENT.exec(line) ?? [];
    this.hasStarted ||= event !== undefined;
    try {
      if (event === this.#fileEvent) this.#save(line);
      else if (event === undefined) this.#note(line);
    } catch (error) {
      this.failure ??= (error as Error).message;
    }
  }

  #note(line: string): void {
    this.lines.push(line);
    appendFileSync(this.log, `${line}\n`);
  }

  #save(line: string): void {
    const event = JSON.parse(line);
    if (event.suite?.runs.length === 0) return; // a suite without a finished lab
    const text = JSON.stringify(event.suite ?? event.record);
    const { runs, suite } = readResults(text);
    writeWhole(join(this.#folder, `${encodeURIComponent(suite?.suiteId ?? runs[0].runId)}.json`), `${text}\n`);
    this.results++;
  }
}

/** @param status - ssh's exit code, or the signal that ended it. */
function problemOf({ log, lines, hasStarted, results, failure }: Received, host: string, status: number | string) {
  if (status === NO_CONNECTION) {
    const reason = errorLine(lines)?.split(': ').at(-1) ?? `exit code ${status}`;
    return hasStarted
      ? `Lost the connection to ${host} (${reason}): its finished cases are on that host, in --out or ${REMOTE_OUT}.`
      : `No connection to ${host} (${reason}): try ssh ${host}.`;
  }
  if (failure !== null) return `The output of ${host} could not be saved: ${failure}`;
  if (status === 0 && results > 0) return null;
  const how = status === 0 ? 'no result' : typeof status === 'number' ? `exit code ${status}` : status;
  return unfinished(host, how, lines.length > 0 ? log : null, results === 0 ? errorLine(lines) : null);
}

/** For files and labels: a host may be an address such as ssh://user@host:22. */
function machineName(host: string): string {
  return host.replaceAll(/[^\w.@-]+/g, '-');
}
