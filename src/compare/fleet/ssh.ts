/** A fleet of machines that ssh reaches: all measure at the same time. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { shellWord } from '../../io/shell-word.ts';
import { decodeText, readUserFile } from '../../io/user-file.ts';
import { endOf, type MachineEnd } from './machine-end.ts';
import { type Measurement, scriptPath } from './machine-script.ts';

/** With a terminal there (-tt), Ctrl-C can be sent, and the lab notices when the connection ends. */
const SSH = 'ssh -tt -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 --';
const CTRL_C = '\x03';
/** The exit code of ssh itself. */
const NO_CONNECTION = 255;

/** A host per line, as ssh takes it; lines may be empty or begin with #. @throws UnreadableFile */
export function readHosts(path: string): string[] {
  const lines = decodeText(readUserFile(path)).split('\n');
  return [...new Set(lines.map((line) => line.trim()).filter((line) => line !== '' && !line.startsWith('#')))];
}

/** What a person would type. */
export function sshCommand(measurement: Measurement, host: string): string {
  return `${SSH} ${shellWord(host)} ${shellWord(remoteCommand(measurement, host))}`;
}

/** Resolves when all machines have ended. @param signal - stops the labs, which keep their finished cells. */
export async function runOnHosts(
  measurement: Measurement,
  hosts: readonly string[],
  onEnd: (end: MachineEnd) => void,
  signal: AbortSignal,
): Promise<void> {
  await Promise.all(hosts.map(async (host) => onEnd(await runOnHost(measurement, host, signal))));
}

async function runOnHost(measurement: Measurement, host: string, signal: AbortSignal): Promise<MachineEnd> {
  const [program, ...options] = SSH.split(' ');
  const ssh = spawn(program, [...options, host, remoteCommand(measurement, host)], {
    stdio: ['pipe', 'ignore', 'pipe'],
    detached: true, // Ctrl-C here would end the connection
  });
  ssh.stdin.on('error', () => {}); // it has ended
  signal.addEventListener('abort', () => ssh.stdin.write(CTRL_C));
  const [stderr, [code]] = await Promise.all([text(ssh.stderr), once(ssh, 'close')]);
  if (code !== NO_CONNECTION) return endOf(measurement, machineName(host), code === 0 ? null : `exit code ${code}`);
  const reason = stderr.trim().split('\n').at(-1)?.split(': ').at(-1)?.trim();
  return { machine: host, problem: `No connection to ${host} (${reason}): try ssh ${host}.` };
}

function remoteCommand(measurement: Measurement, host: string): string {
  return `sh ${shellWord(scriptPath(measurement))} ${shellWord(machineName(host))}`;
}

/** For files and labels: a host may be an address such as ssh://user@host:22. */
function machineName(host: string): string {
  return host.replaceAll(/[^\w.@-]+/g, '-');
}
