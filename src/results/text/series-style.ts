/** How cells look in charts: colour by subject, shape by backend, so that no distinction rests on colour alone. */
import type { Cell } from '../format/schema.ts';

/** Colours of Okabe and Ito's palette, in two sets for light and dark pages (see the style sheet). */
const SERIES_COLOURS = 7;

export const BACKEND_NAMES: Readonly<Record<Cell['backend'], string>> = { js: 'JavaScript', wasm: 'WebAssembly' };

/** `JavaScript`, `WebAssembly` or `simulation`: completes "in …". */
export function backendName({
  backend,
  simulated,
}: Pick<Cell, 'backend'> & { readonly simulated?: boolean | undefined }): string {
  return simulated ? 'simulation' : BACKEND_NAMES[backend];
}

export function seriesColourName(index: number): string {
  return `--series-${(index % SERIES_COLOURS) + 1}`;
}

export function seriesColour(index: number): string {
  return `var(${seriesColourName(index)})`;
}

/** The most distinct first. Colour 6 is too close to others, 7 is that of the whiskers, and 13 looks like a greyed line. */
const ALGORITHM_PALETTE: readonly number[] = [1, 2, 3, 4, 8, 5, 12, 9, 10, 11];
export const ALGORITHM_COLOURS = ALGORITHM_PALETTE.length;

/** @param style - of a row (row-styles.ts). */
export function algorithmColour(style: number): string {
  return `var(--series-${ALGORITHM_PALETTE[style % ALGORITHM_COLOURS]})`;
}

/** Legend and colours of a dataset for each backend that occurs, JavaScript first. */
export function backendStyles(
  present: readonly Cell['backend'][],
  simulated = false,
): { readonly backend: Cell['backend']; readonly style: Readonly<Record<string, string>> }[] {
  return (['js', 'wasm'] as const)
    .filter((backend) => present.includes(backend))
    .map((backend) => {
      const colour = `var(--${backend})`;
      return {
        backend,
        style: { label: backendName({ backend, simulated }), backgroundColor: colour, borderColor: colour },
      };
    });
}

const SHAPES: Readonly<Record<Cell['backend'], readonly string[]>> = {
  js: ['triangle', 'rectRot', 'crossRot', 'dash'],
  wasm: ['circle', 'rect', 'star', 'cross'],
};

/** Differs between backends, and between styles of one colour. */
export function pointShape(backend: Cell['backend'], index = 0): string {
  const shapes = SHAPES[backend];
  return shapes[Math.floor(index / ALGORITHM_COLOURS) % shapes.length];
}

/** Differs between styles of one colour. */
export function seriesDash(index: number): number[] {
  return [[], [6, 3], [2, 3]][Math.floor(index / ALGORITHM_COLOURS) % 3];
}
