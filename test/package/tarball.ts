/** The file that `.ci/run` has packed for all its steps. Without it, a test builds the package itself. */
export const PACKED_TARBALL = process.env.TEST_TARBALL;
