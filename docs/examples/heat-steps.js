/** One time step for some rows of a square plate. The two grids take turns. */
export function relax(from, to, { grids, size }, step) {
  const grid = grids[step % 2];
  const next = grids[1 - (step % 2)];
  for (let row = from; row < to; row++)
    for (let i = row * size + 1; i < (row + 1) * size - 1; i++)
      next[i] = 0.25 * (grid[i - 1] + grid[i + 1] + grid[i - size] + grid[i + size]);
}

export function heat(from, to, { grids }) {
  let sum = 0;
  for (let i = from; i < to; i++) sum += grids[0][i];
  return sum;
}
