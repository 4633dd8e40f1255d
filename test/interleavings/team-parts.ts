export * from '../../src/handles/team/fork-join.ts';
export * from '../../src/handles/team/loop.ts';
