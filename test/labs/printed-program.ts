/** Runs a program that the ring lab prints, as a user who has pasted it into two files would. */
import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PROJECT } from '../../src/kernel/registry.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const urlOf = (path: string): string => JSON.stringify(pathToFileURL(join(PROJECT, path)).href);

/** Both files can call it, from any thread. */
const FINISH = `import { writeSync } from 'node:fs';
  const finish = (text) => { writeSync(1, String(text)); process.kill(process.pid); };`;

/** Starts it from another folder. @param own - follows the sender's code, and precedes the receiver's. */
export function runPrinted(program: string, own: { sender: string; receiver: string }) {
  const [first, second] = program.replaceAll("'crosscore'", urlOf('src/library/index.ts')).split(/^(?=\/\/ )/m);
  const startsWithSender = first.startsWith('// sender.js');
  const [sender, receiver] = startsWithSender ? [first, second] : [second, first];
  const folder = temporaryFolder({
    'package.json': '{ "type": "module" }',
    'sender.js': `${FINISH}\n${sender}\n${own.sender}\nsetInterval(() => {}, 1000);`,
    'receiver.js': `${FINISH}\n${own.receiver}\n${receiver}`,
  });
  const main = join(folder, startsWithSender ? 'sender.js' : 'receiver.js');
  return new Promise<{ stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, [main], { cwd: tmpdir(), timeout: TIMEOUT_MS / 2 }, (_, stdout, stderr) =>
      resolve({ stdout, stderr }),
    );
  });
}
