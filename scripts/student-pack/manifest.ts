/** The package.json of a pack: what labs and exercises use, and nothing that only developers need. */

export interface Manifest {
  readonly version: string;
  readonly scripts: Readonly<Record<string, string>>;
  readonly optionalDependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
  readonly overrides: Readonly<Record<string, string>>;
}

const DEVELOPERS_PACKAGES = /^(?:@types\/.*|@biomejs\/biome|axe-core|node|playwright-core|typescript|vitest|yazl)$/;
const DEVELOPERS_SCRIPTS =
  /^(?:types|lint|check|build|prepack|prepare|test|sync|kernels|student-pack|numa-guest|mutants|bench:native|selfcheck:stats)$/;

/** Students' laptops may have no npm, or an old one. */
const NPM = '11.19.1';

export interface StudentManifest extends Pick<Manifest, 'version' | 'scripts' | 'overrides'> {
  readonly dependencies: Readonly<Record<string, string>>;
}

export function studentManifest({
  scripts,
  optionalDependencies,
  devDependencies,
  ...project
}: Manifest): StudentManifest {
  const without = (all: Readonly<Record<string, string>>, pattern: RegExp) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !pattern.test(name)));
  return {
    ...project,
    scripts: without(scripts, DEVELOPERS_SCRIPTS),
    dependencies: { ...optionalDependencies, ...without(devDependencies, DEVELOPERS_PACKAGES), npm: NPM },
  };
}
