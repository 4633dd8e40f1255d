import { readdirSync } from 'node:fs';
import type { HandleScenario } from './scenarios/_table.ts';

/** The module that they test. */
export const HANDLES = `${import.meta.dirname}/../../src/library/index.ts`;

const files = readdirSync(`${import.meta.dirname}/scenarios`).filter((file) => !file.startsWith('_'));
const modules = await Promise.all(files.map((file) => import(`./scenarios/${file}`)));

/** Those of all files in scenarios/, by name. */
export const SCENARIOS: ReadonlyMap<string, HandleScenario> = new Map(
  modules.flatMap((module) => Object.entries<HandleScenario>(module.default)),
);
