/** What surrounds the table of a slide, and how its text is written. */
import { PAPER } from '../../io/html/page-colours.ts';
import { printable } from '../../io/text-width.ts';
import { type Context, font, HEIGHT, WIDTH } from './slide.ts';

export interface TextStyle {
  readonly sizePx: number;
  readonly colour: string;
  readonly weight?: 400 | 600;
  readonly align?: 'left' | 'center' | 'right';
}

interface FrameTexts {
  readonly headline: string;
  readonly cause: string;
  readonly title: string;
  /** A paragraph each, at the bottom. */
  readonly notes: readonly string[];
}

const { '--ink': INK, '--muted': MUTED } = PAPER;
export const MARGIN_PX = 80;
export const CONTENT_PX = WIDTH - 2 * MARGIN_PX;
export const GAP_PX = 36;
export const LINE_HEIGHT = 1.25;
/** The first size at which a headline fits on two lines is used. */
const HEADLINE_SIZES_PX = [60, 52, 44, 36];
const CAUSE: TextStyle = { sizePx: 36, colour: MUTED };
export const TITLE: TextStyle = { sizePx: 32, colour: INK, weight: 600 };
export const FOOTNOTE: TextStyle = { sizePx: 24, colour: MUTED };

/** Returns the lower edge of the title and the upper edge of the notes. */
export function drawFrame(context: Context, texts: FrameTexts): { top: number; bottom: number } {
  const styles = HEADLINE_SIZES_PX.map((sizePx): TextStyle => ({ sizePx, colour: INK, weight: 600 }));
  const style = styles.find((tried) => wrap(context, texts.headline, tried).length <= 2) ?? styles[styles.length - 1];
  const headlineEnd = writeLines(context, wrap(context, texts.headline, style), MARGIN_PX - GAP_PX / 2, style);
  const causeEnd = writeLines(context, wrap(context, texts.cause, CAUSE), headlineEnd + GAP_PX / 2, CAUSE);

  const notes = texts.notes.flatMap((text) => wrap(context, text, FOOTNOTE));
  const bottom = HEIGHT - GAP_PX - notes.length * LINE_HEIGHT * FOOTNOTE.sizePx;
  writeLines(context, notes, bottom, FOOTNOTE);
  return { top: writeLines(context, [texts.title], causeEnd + GAP_PX, TITLE), bottom };
}

export function wrap(context: Context, text: string, style: TextStyle, maxPx: number = CONTENT_PX): string[] {
  const lines: string[] = [];
  // A number stays with its unit.
  for (const word of text.split(/(?<!\b\d+) /).filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && widthOf(context, longer, style) <= maxPx) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Returns the lower edge of the last line. */
function writeLines(context: Context, lines: readonly string[], top: number, style: TextStyle): number {
  const linePx = LINE_HEIGHT * style.sizePx;
  for (const [at, line] of lines.entries()) write(context, line, MARGIN_PX, top + (at + 0.5) * linePx, style);
  return top + lines.length * linePx;
}

export function write(
  context: Context,
  text: string,
  x: number,
  y: number,
  style: TextStyle,
  maxPx: number = CONTENT_PX,
): void {
  const { sizePx, weight, colour, align = 'left' } = style;
  Object.assign(context, {
    font: font(Math.round(sizePx), weight),
    fillStyle: colour,
    textAlign: align,
    textBaseline: 'middle',
  });
  context.fillText(printable(text), x, y, maxPx);
}

export function widthOf(
  context: Context,
  text: string,
  { sizePx, weight }: Pick<TextStyle, 'sizePx' | 'weight'>,
): number {
  context.font = font(Math.round(sizePx), weight);
  return context.measureText(printable(text)).width;
}
