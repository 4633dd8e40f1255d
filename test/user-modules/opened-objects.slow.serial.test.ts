/** An adapter gets the library's objects opened, in every command. It may also open them itself. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EXIT } from '../../src/cli/terminal/failure.ts';
import { ended, start } from '../cli/lab-process.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const adapter = (opened: string): string => `import { mutex, open } from 'crosscore';
  export default {
    kind: 'lock',
    create: () => ({ held: mutex() }),
    open(shared) {
      const { held } = ${opened};
      return { lock: held.lock.bind(held), unlock: () => held.unlock() };
    },
  };`;

test.for(['shared', 'open(shared)'])('a lock that is taken from %s', { timeout: 180_000 }, async (opened) => {
  const folder = temporaryFolder({ 'mine.js': adapter(opened) });
  const file = join(folder, 'mine.js');
  for (const [command, ...words] of [
    ['explore', file, '--budget', '1'],
    ['stress', file, '--minutes', '0.002', '--out', folder],
    ['lab', 'locks', file, '--list'],
  ]) {
    const { code, stdout, stderr } = await ended(start(command, ...words));
    // A search of one second may be inconclusive.
    expect([EXIT.done, EXIT.inconclusive], stdout + stderr).toContain(code);
  }
});
