export * from '../../src/handles/team/bound-bodies.ts';
export * from '../../src/handles/team/fork-join.ts';
export * from '../../src/handles/team/loop.ts';
