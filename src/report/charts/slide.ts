/** Pictures for slides: 1920 × 1080, in a font that reads well from afar. */
import { createRequire } from 'node:module';
import { crc32 } from 'node:zlib';
import type { SKRSContext2D } from '@napi-rs/canvas';
import { SLIDE_MARK } from '../../io/write-page.ts';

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

export function font(sizePx: number, weight: 400 | 600 = 400): string {
  return `${weight} ${sizePx}px "${FAMILY}", "Slide Fallback"`;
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
 * A PNG of what `draw` draws on white.
 *
 * @throws Error when a bundled font cannot be read, since the slide would have no text.
 */
export function drawSlide(draw: (context: Context) => void): Buffer {
  const { createCanvas, GlobalFonts } = require('@napi-rs/canvas') as typeof import('@napi-rs/canvas');
  if (!GlobalFonts.has(FAMILY)) {
    for (const [file, family] of FONTS)
      if (!GlobalFonts.registerFromPath(require.resolve(file), family))
        throw new Error(`The font ${file} cannot be read. Run npm install --include=optional.`);
  }
  const canvas = createCanvas(WIDTH, HEIGHT);
  const context = canvas.getContext('2d');
  context.fillStyle = '#ffffff';
  context.fillRect(0, 0, WIDTH, HEIGHT);
  draw(context);
  return withMark(canvas.toBuffer('image/png'));
}

/** Signature and first chunk of a PNG have 33 bytes; texts may follow them. */
const TEXT_AT = 33;

/** Marks a PNG as ours, so that a later report may replace it. */
export function withMark(png: Buffer): Buffer {
  const chunk = Buffer.alloc(12 + SLIDE_MARK.length);
  chunk.writeUInt32BE(SLIDE_MARK.length);
  chunk.write(`tEXt${SLIDE_MARK}`, 4, 'latin1');
  chunk.writeUInt32BE(crc32(chunk.subarray(4, -4)), chunk.length - 4);
  return Buffer.concat([png.subarray(0, TEXT_AT), chunk, png.subarray(TEXT_AT)]);
}
