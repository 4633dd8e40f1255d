/** What tells the planned cells of a run apart. */
import type { AnySubject, Backend, Params } from '../../contract.ts';
import type { FoundScenario } from '../../kernel/registry.ts';
import { INTERLEAVE } from '../../machine/memory/memory-policy.ts';
import type { LabSpec } from '../spec.ts';
import type { Spot } from './spots.ts';

/** A cell that is split between two sockets is not the one that `--threads` gives the same count. */
export function whereOf({ placement, memory, isSplit }: Spot): string {
  const home = memory === null ? '' : memory.node === 'several' ? `@${INTERLEAVE}` : `@node${memory.node}`;
  return `${placement.policy}${isSplit ? '-split' : ''}${home}`;
}

/** Parts that differ between the cells of a run and must agree between runs that are compared. */
export function cellId(
  lab: LabSpec,
  subject: AnySubject,
  backend: Backend,
  threads: number,
  where: string,
  params: Params,
  scenario: FoundScenario,
): string {
  const said = Object.entries(params)
    .filter(([name, value]) => value !== (scenario.spec.params[name] ?? subject.tunables?.[name])?.default)
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join(',');
  return [lab.name, `${scenario.spec.kind}.${scenario.spec.name}`, subject.name, backend, threads, where, said]
    .filter((part) => part !== '')
    .join('/');
}
