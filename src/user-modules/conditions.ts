/** The export conditions with which Node.js was started, and so with which it would load a user's file. */
import { parseArgs } from 'node:util';

export function userConditions(): string[] {
  const words = process.env.NODE_OPTIONS?.replaceAll('"', '').split(/\s+/) ?? [];
  const options = { conditions: { type: 'string', short: 'C', multiple: true } } as const;
  const { values } = parseArgs({ args: [...words, ...process.execArgv], options, strict: false });
  return (values.conditions ?? []).map(String);
}

/** A worker with its own `execArgv` inherits no flags of the command line. */
export function conditionFlags(): string[] {
  return userConditions().map((name) => `--conditions=${name}`);
}
