/** What commands answer without measuring anything: refusals in one sentence, help and lists. */

import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { shellWord } from '../../src/io/shell-word.ts';
import { ALLOWED_CPUS } from '../allowed-cpus.ts';
import { type Call, callAll } from './calls.ts';
import type { Ended } from './lab-process.ts';
import { NUMA_CASE } from './numa-case.ts';

/** The message says what was expected, what was found and what to do. */
type Refused = readonly [call: string | Call, message: string | RegExp];

/** Those that would write to `--out`. */
const MEASURING: readonly Refused[] = [
  ['lab ringbuf --quikc', /^Expected a known flag, found '--quikc': did you mean --quick\?$/],
  ['lab ringbuf --producers 3', /--param producers=3\?$/],
  ['lab locks --quick --inside-ns=50', /--param insideNs=50\?$/],
  ['lab locks --producers 3', /^(?!.*--param producers)Expected a known flag/],
  ['lab ringbif', /^Expected a known lab, found 'ringbif': did you mean ringbuf\?$/],
  [
    'lab ringbuf --subjects spsc-cahced',
    /^Expected a known name for --subjects, found 'spsc-cahced': did you mean spsc-cached\?$/,
  ],
  [
    'lab ringbuf --backend wsam',
    /^Expected a known name for --backend, found 'wsam': (?:did you mean wasm\?|use one of js, wasm\.)$/,
  ],
  [
    `lab ringbuf --pin ${ALLOWED_CPUS[0]},9999`,
    /^Expected CPUs from [\d,-]+, found 9999, which does not exist: choose others\.$/,
  ],
  ['lab ringbuf --pin croes', /^Expected a placement policy, found "croes": did you mean cores\?$/],
  [
    'lab RingBuf --backend JS --pin Cores --threads 0',
    /^Expected --threads to be a whole number from 1 to 1024, found '0'\.$/,
  ],
  ['lab ringbuf --threads 3-1', /^Expected --threads ranges to ascend, found '3-1': write 1-3\.$/],
  ['lab ringbuf --threads 0x10', /^Expected --threads to be a whole number from 1 to 1024, found '0x10'\.$/],
  [
    'lab ringbuf --capacity 1000',
    /^Expected a --capacity that is a power of two from 2 to 4194304, found 1000: use 1024, for example\.$/,
  ],
  ['lab ringbuf --seed 1 --seed x', /^Expected --seed to be a whole number from 0 to \d+, found 'x'\.$/],
  ['lab ringbuf --subjects spsc-cached, ringbuf-js', /ends with a comma\. If it contains spaces, put it in quotes\.$/],
  ['lab ringbuf --seed', /^--seed needs a value\. Write --seed VALUE\.$/],
  ['lab ringbuf --quick --thorough', /^Expected one of --quick and --thorough, found both: drop one\.$/],
  [
    'fleet ssh /no/such --lab locks',
    /^Expected a file with a host per line at \/no\/such, found none: name another\.$/,
  ],
  ...NUMA_CASE.map(([args, message]): Refused => [`lab ${args}`, message]),
  ['calibrate --quikc', /^Expected a known flag, found '--quikc': did you mean --quick\?$/],
  ['calibrate --pin croes', /^Expected a placement policy, found "croes": did you mean cores\?$/],
  ['calibrate --seed 0x10', /^Expected --seed to be a whole number from 0 to \d+, found '0x10'\.$/],
  ['calibrate locks', /^Unexpected argument 'locks': npm run calibrate takes only flags\. See --help\.$/],
];

const OTHERS: readonly Refused[] = [
  ['fleet --lab locks', /^Expected slurm or ssh, found neither: see npm run fleet "?--"? --help\.$/],
  ['fleet slurm --lab ringbif', /^Expected a known lab, found 'ringbif': did you mean ringbuf\?$/],
  ['exercise 0.3', /^Expected a known exercise, found '0\.3': did you mean 0\.1\?$/],
  ['exercise per', /^'per' is in the names of exercises 13\.1 and 16\.1\. Name one by its number\.$/],
  ['exercise 0.1 --strat', /^Expected a known flag, found '--strat': did you mean --start\?$/],
  ['exercise --hint', /^--hint needs an exercise\. Name it first, as in npm run exercise "?--"? 0\.1\.$/],
  ['exercise 0.1 --start --hint', /^--start --hint cannot be combined\. Use --start alone\.$/],
  ['exercise 0.1 3.1', /^Name one exercise, not 2\.$/],
  ['exercise predict ringbif', /^Expected a known lab after predict, found 'ringbif': did you mean ringbuf\?$/],
  ['exercise predict', /^Name exactly one lab after predict: barriers, .*\.$/],
  ['student-pack windows-x86', /^Expected a known platform, found 'windows-x86': did you mean windows-x64\?$/],
  ['doctor --jsn', /^Expected a known flag, found '--jsn': did you mean --json\?$/],
  ['doctor now', /^Expected flags only, found 'now': write npm run doctor, or npm run doctor "?--"? --json\.$/],
  [
    ['topology', '--from', 'node:2 coree:4'],
    "Expected a known level of a synthetic machine, found 'coree': did you mean core?",
  ],
  ['topology --from /no/such', 'found nothing at /no/such'],
  ['topology --form core:2', "Expected a known flag, found '--form': did you mean --from?"],
  ['topology core:2', "Expected flags only, found 'core:2': write --from core:2 to read it."],
  [['topology', 'node:2 core:4'], `found 'node:2 core:4': write --from ${shellWord('node:2 core:4')} to read it.`],
  ['topology --from node:2 core:4 pu:2', `found 'core:4': write --from ${shellWord('node:2 core:4 pu:2')} to read it.`],
  [['topology', "Ann's machine", 'x'], `write --from ${shellWord("Ann's machine")} to read it.`],
  [['topology', '--from', 'core:4 package:2'], 'write package before core.'],
];

const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const out = join(folder, 'out');
const file = join(folder, 'file');
writeFileSync(file, '');

const wordsOf = (call: string | Call): Call => (typeof call === 'string' ? (call.split(' ') as [string]) : call);
const refused = [
  ...MEASURING.map(([call, message]) => [[...wordsOf(call), '--out', out] as Call, message] as const),
  ...OTHERS.map(([call, message]) => [wordsOf(call), message] as const),
];
const belowFile: readonly Call[] = [
  ['lab', 'ringbuf', '--quick', '--out', join(file, 'out')],
  ['calibrate', '--quick', '--out', join(file, 'out')],
];
const neverThere: Call = ['lab', 'ringbuf', '--quick', '--out', '/proc/x'];
const hasProc = existsSync('/proc/self');
const answering: readonly Call[] = [['lab'], ['calibrate', '--help'], ['exercise']];

const calls = [...refused.map(([call]) => call), ...belowFile, ...answering, ...(hasProc ? [neverThere] : [])];
const ends = new Map(callAll(calls).map((end, i) => [calls[i], end]));
const endOf = (call: Call) => ends.get(call) as Ended;

test.for(refused)('%j is refused in one sentence', ([call, message]) => {
  const { code, stdout, stderr } = endOf(call);
  expect(stderr.trimEnd()).toMatch(message);
  expect(stderr.trimEnd()).not.toContain('\n');
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
});

test('what is refused writes nothing', () => {
  const written = existsSync(out) ? readdirSync(out, { recursive: true, withFileTypes: true }) : [];
  expect(written.filter((entry) => entry.isFile())).toEqual([]);
});

test.for(belowFile)('%j is refused with the path, before anything is measured', (call) => {
  const { code, stdout, stderr } = endOf(call);
  expect(stderr).toMatch(
    /^Cannot write to the folder .*[\\/]file[\\/]out\S* \((ENOTDIR|EEXIST)\)\. Choose another one with --out\.\n$/,
  );
  expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
});

test.runIf(hasProc)(
  `an --out that the system never lets exist is refused, not tried for ever${hasProc ? '' : ' (skipped: there is no /proc here to refuse a folder)'}`,
  () => {
    const { code, stdout, stderr } = endOf(neverThere);
    expect(stderr).toMatch(
      /^Cannot write to the folder \/proc\/x\/ringbuf \(E\w+\)\. Choose another one with --out\.\n$/,
    );
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
  },
);

test('without a lab the labs are listed with their questions, without escape codes', () => {
  const { code, stdout, stderr } = endOf(answering[0]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toMatch(/npm run lab:ringbuf {2,}\S.*\?\n/);
  expect(stdout).not.toContain('\x1b');
});

test('without an exercise all are listed', () => {
  const { code, stdout, stderr } = endOf(answering[2]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toMatch(/^0\.1 +\* +Pass it on +5 min\b/);
});

test('--help lists the flags', () => {
  const { code, stdout, stderr } = endOf(answering[1]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  for (const flag of ['quick', 'pin', 'seed', 'out', 'json']) expect(stdout).toContain(`--${flag} `);
});
