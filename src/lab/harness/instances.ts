/**
 * Imports a scenario with its subject. V8 keeps type feedback and optimized code per module instance, and a query in the URL
 * makes a new instance. So the visits that share a worker do not affect each other's code.
 */
import { type LoadFnOutput, type ResolveFnOutput, registerHooks } from 'node:module';
import type { AnySubject, ScenarioSpec } from '../../contract.ts';
import { moduleUrl } from '../../io/paths.mjs';
import type { CrewTask } from './task.ts';

export interface Modules {
  readonly scenario: Record<string, unknown> & { readonly default: ScenarioSpec };
  readonly subject: AnySubject;
}

const QUERY = '?visit=';

/** A worker opens one visit at a time. */
let subjectUrl = '';

/** A loop's imports of these get real-clock.ts. They cannot name it, because the same source runs in the other backends. */
const CLOCKS = new Set([moduleUrl(new URL('../../atomics/clock.ts', import.meta.url)).href, 'node:timers/promises']);
const REAL_CLOCK = moduleUrl(new URL('./real-clock.ts', import.meta.url)).href;
let replacesClocks = false;

/** Later instances need not read the disk. */
const resolved = new Map<string, ResolveFnOutput>();
const loaded = new Map<string, LoadFnOutput>();

registerHooks({
  resolve(specifier, context, next) {
    const [parentURL, parentVisit] = context.parentURL?.split(QUERY) ?? [];
    const [name, visit = parentVisit] = (specifier === '#subject' ? subjectUrl : specifier).split(QUERY);
    // A user's module always has a worker of its own, and so no query.
    if (visit === undefined) return withRealClock(next(name, context));
    const key = `${parentURL} ${name}`;
    const found = resolved.get(key) ?? next(name, { ...context, parentURL });
    resolved.set(key, found);
    return { ...found, url: found.url.startsWith('file:') ? found.url + QUERY + visit : found.url, shortCircuit: true };
  },

  load(url, context, next) {
    const [file, visit] = url.split(QUERY);
    if (visit === undefined) return next(url, context);
    const { format, source } = loaded.get(file) ?? next(file, context);
    loaded.set(file, { format, source });
    return { format, source, shortCircuit: true };
  },
});

function withRealClock(found: ResolveFnOutput): ResolveFnOutput {
  return replacesClocks && CLOCKS.has(found.url) ? { url: REAL_CLOCK, format: 'module', shortCircuit: true } : found;
}

export async function importModules(task: CrewTask): Promise<Modules> {
  const query = task.needsInstance ? QUERY + task.visit : '';
  subjectUrl = task.subjectUrl;
  replacesClocks = task.connections.length > 0; // a user's module loads later, from a connection
  const scenario = await import(task.scenarioUrl + query);
  replacesClocks = false;
  return { scenario, subject: (await import(subjectUrl + query)).default };
}
