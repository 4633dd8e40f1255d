/** The native peers: one program, compiled when first needed and kept until a source, the compiler or a library changes. */
import { execFile, spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { cpus } from 'node:os';
import { basename, isAbsolute, join } from 'node:path';
import { promisify } from 'node:util';
import { UsageError } from '../../../src/cli/terminal/failure.ts';
import type { Params } from '../../../src/contract.ts';
import { PROJECT } from '../../../src/kernel/registry.ts';
import type { NativeResult } from '../../../src/results/format/native-result.ts';

const CACHE = join(PROJECT, 'node_modules/.cache/crosscore/native');
/** A trial ignores interrupts, so that Ctrl-C is left to the caller. */
const MOST_TIME = { timeout: 10_000, killSignal: 'SIGKILL' } as const;
/** V8 does not vectorize loops. Otherwise the loops that make and check items would decide the comparison of batches. */
const OPTIONS = ['-std=c++20', '-O3', '-march=native', '-fno-tree-vectorize', '-pthread'];

interface Library {
  readonly name: string;
  /** Present if it is installed. */
  readonly header: string;
  /** The Debian package. */
  readonly debian: string;
  /** A header, and its macro for the version. */
  readonly version?: readonly [header: string, macro: string];
  readonly link?: string;
  /** A file that the linker must find too, if the header does not prove that the library is installed. */
  readonly binary?: string;
}

const LIBRARIES: readonly Library[] = [
  {
    name: 'Boost.Lockfree',
    header: 'boost/lockfree/spsc_queue.hpp',
    debian: 'libboost-dev',
    version: ['boost/version.hpp', 'BOOST_LIB_VERSION'],
  },
  {
    name: 'Concurrency Kit',
    header: 'ck_ring.h',
    debian: 'libck-dev',
    version: ['ck_md.h', 'CK_VERSION'],
    link: '-lck',
  },
  {
    name: 'moodycamel::ConcurrentQueue',
    header: 'concurrentqueue/concurrentqueue.h',
    debian: 'libconcurrentqueue-dev',
  },
  {
    name: 'moodycamel::ReaderWriterQueue',
    header: 'readerwriterqueue/readerwriterqueue.h',
    debian: 'libreaderwriterqueue-dev',
  },
  {
    name: 'oneTBB',
    header: 'tbb/concurrent_queue.h',
    debian: 'libtbb-dev',
    version: ['tbb/version.h', 'TBB_VERSION_STRING'],
    link: '-ltbb',
  },
  { name: 'xenium', header: 'xenium/vyukov_bounded_queue.hpp', debian: 'libxenium-dev' },
  { name: 'nsync', header: 'nsync_mu.h', debian: 'libnsync-dev', link: '-lnsync_cpp' },
  { name: 'OpenMP', header: 'omp.h', debian: 'libomp-dev', link: '-fopenmp' },
  // It replaces GCC's runtime, libgomp, whose barrier is slower.
  { name: 'libomp', header: 'omp.h', debian: 'libomp-dev', binary: 'libomp5.so', link: '-lomp5' },
];

export interface Peers {
  /** `ring/boost`: group and name. */
  readonly names: readonly string[];
  readonly compiler: NativeResult['compiler'];
  /** Those found. */
  readonly libraries: NativeResult['libraries'];
  /** Debian packages of the libraries not found: their peers are missing. */
  readonly missing: readonly string[];
  /** Runs one trial and returns nanoseconds per operation. */
  measure(name: string, settings: Params, cpus: readonly number[]): Promise<number>;
}

/**
 * @param onCompile - called if the program has to be compiled, which takes about 10 seconds.
 * @throws UsageError without a compiler, or if the program does not compile.
 */
export function buildPeers(onCompile: () => void = () => {}): Peers {
  if (process.platform !== 'linux')
    throw new UsageError(`Expected Linux, where the native peers can pin their threads, found ${process.platform}.`);
  const { compiler, version, found } = findCompiler();
  const sources = readdirSync(import.meta.dirname)
    .filter((name) => /\.[ch]pp$/.test(name))
    .map((name) => join(import.meta.dirname, name));
  const hash = createHash('sha256').update(JSON.stringify([compiler, version, [...found], OPTIONS, cpus()[0]?.model]));
  for (const source of sources) hash.update(readFileSync(source));
  const program = join(CACHE, hash.digest('hex'));
  if (!existsSync(program)) {
    onCompile();
    mkdirSync(CACHE, { recursive: true });
    const temporary = `${program}.${randomUUID()}`;
    const units = sources.filter((source) => source.endsWith('.cpp'));
    const link = [...found.keys()].flatMap((library) => library.link ?? []);
    compile(compiler, [...units, '-o', temporary, ...link]);
    renameSync(temporary, program);
  }
  const run = promisify(execFile);
  return {
    names: spawnSync(program, { encoding: 'utf8' }).stdout.trim().split('\n'),
    compiler: { name: basename(compiler[0]), version, options: OPTIONS },
    libraries: [...found].map(([{ name }, number]) => ({ name, version: number || null })),
    missing: debianPackages(LIBRARIES.filter((library) => !found.has(library))),
    async measure(name, settings, onCpus) {
      const values = Object.entries(settings).map(([setting, value]) => `${setting}=${value}`);
      const running = run(program, [name, `cpus=${onCpus.join()}`, ...values], MOST_TIME);
      const { stdout } = await running.catch((cause) => {
        throw new Error(cause.stderr?.trim() || 'the trial did not end', { cause });
      });
      return Number(stdout);
    },
  };
}

interface Compiler {
  /** The program, and arguments that $CXX has besides. */
  readonly compiler: readonly string[];
  readonly version: string;
  readonly found: ReadonlyMap<Library, string>;
}

/**
 * Asks the preprocessor for the compiler's version and for the libraries that are installed.
 * @throws UsageError without a compiler.
 */
export function findCompiler(): Compiler {
  const questions = LIBRARIES.map(({ header, version: [about, macro] = ['', '""'] }, i) => {
    const include = about && `\n#if __has_include(<${about}>)\n#include <${about}>\n#endif`;
    return `#if __has_include(<${header}>)${include}\n@library ${i} ${macro}\n#endif\n`;
  });
  const wanted = process.env.CXX?.trim();
  for (const compiler of wanted ? [wanted.split(/\s+/)] : [['g++'], ['clang++']]) {
    const text = compile(compiler, ['-E', '-P', '-x', 'c++', '-'], `${questions.join('')}@compiler __VERSION__\n`);
    if (text === null) continue;
    const libraries = [...text.matchAll(/^@library (\d+) (.*)$/gm)].filter(([, i]) =>
      hasBinary(compiler, LIBRARIES[Number(i)]),
    );
    return {
      compiler,
      version: /^@compiler "\D*([\d.]+)/m.exec(text)?.[1] ?? '',
      found: new Map(
        libraries.map(([, i, macro]) => [LIBRARIES[Number(i)], macro.replaceAll(/["\s]/g, '').replaceAll('_', '.')]),
      ),
    };
  }
  const packages = ['g++', ...debianPackages(LIBRARIES)].join(' ');
  throw new UsageError(
    `There is no C++ compiler (${wanted || 'g++ or clang++'}). Install one and the peers' libraries, on Debian with apt install ${packages}.`,
  );
}

/** The compiler prints the path of a file that it finds, and otherwise only repeats its name. */
function hasBinary(compiler: readonly string[], { binary }: Library): boolean {
  return binary === undefined || isAbsolute(compile(compiler, [`-print-file-name=${binary}`]) ?? '');
}

function debianPackages(libraries: readonly Library[]): string[] {
  return [...new Set(libraries.map(({ debian }) => debian))];
}

/** Returns the compiler's output, or null if there is no such compiler. @throws UsageError with its first complaint. */
function compile([command, ...first]: readonly string[], args: readonly string[], input = ''): string | null {
  const { error, status, stdout, stderr } = spawnSync(command, [...first, ...OPTIONS, ...args], {
    input,
    encoding: 'utf8',
  });
  if (error) return null;
  if (status === 0) return stdout;
  const complaint = stderr.split('\n').find((line) => line.includes('error')) ?? `exit code ${status}`;
  throw new UsageError(
    `Expected ${command} to compile the native peers, found '${complaint}': set CXX to another compiler.`,
  );
}
