/** The loops, over `length` elements. openmp.cpp has the same. */
export interface Arrays {
  readonly a: Float64Array;
  readonly b: Float64Array;
  readonly out: Float64Array;
}

export function stencil(from: number, to: number, { a, out }: Arrays, length: number): number {
  for (let i = from; i < to; i++) out[i] = 0.25 * a[i] + 0.5 * a[i + 1] + 0.25 * a[i + 2];
  return 0;
}

/** The upper half of the set, so the last rows take longest. */
export function mandelbrot(from: number, to: number, { out }: Arrays, length: number): number {
  for (let i = from; i < to; i++) {
    const cx = -2 + (i & 15) / 6;
    const cy = 1.2 - (1.2 * i) / length;
    let steps = 0;
    for (let x = 0, y = 0; steps < 64 && x * x + y * y < 4; steps++) {
      const next = x * x - y * y + cx;
      y = 2 * x * y + cy;
      x = next;
    }
    out[i] = steps;
  }
  return 0;
}

export function dot(from: number, to: number, { a, b }: Arrays, length: number): number {
  let sum = 0;
  for (let i = from; i < to; i++) sum += a[i] * b[i];
  return sum;
}
