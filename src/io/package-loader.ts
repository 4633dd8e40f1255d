/**
 * Returns the environment variables without which a new thread or process finds no package. Only Yarn's Plug'n'Play needs
 * any: it has no node_modules, and names its loader in NODE_OPTIONS.
 */
export function packageLoaderEnv(): NodeJS.ProcessEnv {
  return process.versions.pnp === undefined ? {} : { NODE_OPTIONS: process.env.NODE_OPTIONS };
}
