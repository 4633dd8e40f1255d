import { relative, sep } from 'node:path';
import { PROJECT } from '../../kernel/registry.ts';
import type { Mutant } from './mutant.ts';

/**
 * A mutant's id within its file, used in reports and in the list of equivalents: `unlock drop-wake: wake(words, STATE,
 * 1); → ;`. It has no line number, so that it survives other edits; `#2` marks the second of several equal ones in a
 * function.
 */
export function mutantId({ functionName, operator, before, after, nth }: Mutant): string {
  return `${functionName} ${operator}: ${before} → ${after}${nth > 1 ? ` #${nth}` : ''}`;
}

/** A path relative to the project, with `/`. */
export function fromProject(path: string): string {
  return relative(PROJECT, path).split(sep).join('/');
}
