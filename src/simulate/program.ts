/** What the threads of a cell run on a simulated machine, and where everything is in its state. */
import type { CellSetup } from '../lab/harness/cell.ts';
import { CONTROL_WORDS, OWN_WORDS } from '../lab/harness/protocol.ts';
import { compileRole, type Operation, type RoleCode } from './role-code.ts';

export interface Region {
  readonly at: number;
  readonly length: number;
}

export interface ThreadProgram {
  readonly code: RoleCode;
  readonly role: string;
  readonly self: number;
  readonly slots: Region;
  /** The thread's own words. */
  readonly own: Region;
}

export interface CellProgram {
  readonly control: Region;
  readonly instances: readonly Region[];
  /** The regions above: what threads share. */
  readonly sharedWords: number;
  readonly threads: readonly ThreadProgram[];
  readonly stateWords: number;
}

/** The own words, after those of the protocol, in which a traced thread counts its operations and their milestones. */
export const COMPLETED = OWN_WORDS;
export const MILESTONES = COMPLETED + 1;

/** Shared regions begin at multiples of a page, as in the arena. */
const PAGE_WORDS = 1024;

/** A run opens each cell several times. */
const programs = new Map<string, CellProgram>();

/** @throws CompileError if the explorer's compiler does not support the scenario or its subject. */
export function programOf(
  { scenario, subject, params }: Pick<CellSetup, 'scenario' | 'subject' | 'params'>,
  counted?: Operation,
): CellProgram {
  const key = JSON.stringify([scenario.path, subject.path, params, counted]);
  const program = programs.get(key) ?? build({ scenario, subject, params }, counted);
  programs.set(key, program);
  return program;
}

function build(
  { scenario, subject, params }: Pick<CellSetup, 'scenario' | 'subject' | 'params'>,
  counted?: Operation,
): CellProgram {
  let end = PAGE_WORDS;
  const place = (length: number): Region => {
    const region = { at: end, length };
    end += Math.ceil(length / PAGE_WORDS) * PAGE_WORDS;
    return region;
  };
  const { spec } = scenario;
  const control = place(CONTROL_WORDS);
  const instanceWords = spec.sizeWords(subject.spec, params);
  const instances = Array.from({ length: spec.instances }, () => place(instanceWords));
  const sharedWords = end;
  const roles = spec.roles(params);
  const selves = spec.selves(params);
  const files = { driver: scenario.path, subject: subject.path };
  const codes = new Map(
    [...new Set(roles)].map((role) => [
      role,
      compileRole(files, role, [...instances, control], MILESTONES + 1, spec, counted),
    ]),
  );
  // Private words are packed. At multiples of a page, those of all threads would compete for one set of the host's cache.
  const pack = (length: number): Region => {
    const region = { at: end, length };
    end += length;
    return region;
  };
  const threads = roles.map((role, rank): ThreadProgram => {
    const code = codes.get(role) as RoleCode;
    return { code, role, self: selves[rank], slots: pack(code.slots), own: pack(MILESTONES + 1) };
  });
  return { control, instances, sharedWords, threads, stateWords: end };
}
