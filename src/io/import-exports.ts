/** Imports a module as a static `import` does. `import()` would call an export named `then`, and wait for it. */
export function importExports(url: string): Promise<{ readonly exports: Readonly<Record<string, unknown>> }> {
  const source = `export * as exports from ${JSON.stringify(url)};`;
  return import(`data:text/javascript,${encodeURIComponent(source)}`);
}
