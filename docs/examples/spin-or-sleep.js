export const title = 'Spin or sleep';
export const question = 'How long should a thread spin before it sleeps?';

// Two threads take turns. Each checks up to `spins` times whether its turn has come, and then sleeps.
function takeTurn({ turn, spins }, thread) {
  const other = 1 - thread;
  for (let checks = 0; Atomics.load(turn, 0) === other; checks++) if (checks >= spins) Atomics.wait(turn, 0, other);
  Atomics.store(turn, 0, other);
  Atomics.notify(turn, 0);
}

export const turns = {
  params: { spins: [0, 10, 100, 1000, 10_000], threads: [2] },
  setup: ({ spins }) => ({ turn: new Int32Array(new SharedArrayBuffer(4)), spins }),
  threads: [takeTurn],
};
