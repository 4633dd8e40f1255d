/** Pictures for slides: 1920 × 1080, in a font that reads well from afar. */
import { createRequire } from 'node:module';
import type { SKRSContext2D } from '@napi-rs/canvas';

export type Context = SKRSContext2D;

export const WIDTH = 1920;
export const HEIGHT = 1080;

const require = createRequire(import.meta.url);
const FAMILY = 'Slide Sans';
/** The last one has the letters that the others lack, as in the name that a user gave a machine. */
const FONTS = [
  ['@fontsource/inter/files/inter-latin-400-normal.woff2', FAMILY],
  ['@fontsource/inter/files/inter-latin-600-normal.woff2', FAMILY],
  ['dejavu-fonts-ttf/ttf/DejaVuSans.ttf', 'Slide Fallback'],
] as const;

export const FONT_FAMILIES = `"${FAMILY}", "Slide Fallback"`;

export function font(sizePx: number, weight: 400 | 600 = 400): string {
  return `${weight} ${sizePx}px ${FONT_FAMILIES}`;
}

/** Whether slides can be drawn: the canvas is an optional dependency, without a build for some platforms. */
export function hasCanvas(): boolean {
  try {
    require('@napi-rs/canvas');
    return true;
  } catch {
    return false;
  }
}

/**
 * The fonts are bundled, because text on a machine without fonts vanishes silently.
 *
 * @throws Error when a font cannot be read.
 */
export function registerFonts(): void {
  const { GlobalFonts } = require('@napi-rs/canvas') as typeof import('@napi-rs/canvas');
  if (GlobalFonts.has(FAMILY)) return;
  for (const [file, family] of FONTS)
    if (!GlobalFonts.registerFromPath(require.resolve(file), family))
      throw new Error(`The font ${file} cannot be read. Run npm install --include=optional.`);
}

/** A PNG of what `draw` draws on white. @throws as `registerFonts` does. */
export function drawSlide(draw: (context: Context) => void): Buffer {
  const { createCanvas } = require('@napi-rs/canvas') as typeof import('@napi-rs/canvas');
  registerFonts();
  const canvas = createCanvas(WIDTH, HEIGHT);
  const context = canvas.getContext('2d');
  context.fillStyle = '#ffffff';
  context.fillRect(0, 0, WIDTH, HEIGHT);
  draw(context);
  return canvas.toBuffer('image/png');
}
