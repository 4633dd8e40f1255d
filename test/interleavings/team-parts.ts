export * from '../../src/library/team/bound-bodies.ts';
export * from '../../src/library/team/fork-join.ts';
export * from '../../src/library/team/loop.ts';
