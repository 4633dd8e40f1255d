/** The script that every machine of a fleet runs, by Slurm or by ssh. */
import { join } from 'node:path';
import { shellWord } from '../../io/shell-word.ts';

/** One lab, to be measured on many machines. All of them see both folders at the same paths. */
export interface Measurement {
  readonly lab: string;
  /** Starts the lab, for a shell in the `checkout`. */
  readonly command: string;
  readonly checkout: string;
  /** Folder for results, logs and the script itself. */
  readonly out: string;
  /** Begins the names of the script and the logs. */
  readonly id: string;
}

export function scriptPath({ out, id }: Measurement): string {
  return join(out, `${id}.sh`);
}

/** What the lab says on a machine. */
export function logPath({ out, id }: Measurement, machine: string): string {
  return join(out, `${id}.${machine}.log`);
}

/**
 * The machine's name is the first argument, or that of the Slurm node. Slurm's own log goes nowhere: a job that cannot open it
 * ends without a word. The lab replaces the shell, so that a signal reaches it, and it keeps the finished cells.
 */
export function machineScript({ lab, command, checkout, out, id }: Measurement): string {
  return `#!/bin/sh
#SBATCH --job-name=crosscore-${lab}
#SBATCH --nodes=1 --ntasks=1 --exclusive --mem=0
#SBATCH --output=/dev/null
machine=\${1:-$SLURMD_NODENAME}
[ -e ${shellWord(join(out, `${id}.sh`))} ] || exit
exec >${shellWord(join(out, id))}."$machine".log 2>&1 || exit
cd ${shellWord(checkout)} || exit
PATH=$PWD/node_modules/.bin:$PATH
exec ${command} --label "$machine" --out ${shellWord(out)}
`;
}
