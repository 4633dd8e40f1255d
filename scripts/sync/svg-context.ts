/** The part of a canvas context that Chart.js uses for curves, writing SVG. Its text metrics are fixed, so a file is the same on every machine. */
import { type Html, html } from '../../src/io/html/html.ts';

/** The mean width of a character, as a share of the font's size. */
const CHARACTER_WIDTH = 0.58;
const ANCHORS: Readonly<Record<string, string>> = { center: 'middle', right: 'end' };
const BASELINES: Readonly<Record<string, string>> = { top: 'hanging', middle: 'central' };
const STATE = ['fillStyle', 'strokeStyle', 'lineWidth', 'font', 'textAlign', 'textBaseline', 'dash', 'moves'] as const;

const rounded = (value: number): number => Math.round(10 * value) / 10;

export class SvgContext {
  readonly canvas: object;
  fillStyle = '';
  strokeStyle = '';
  lineWidth = 1;
  font = '';
  textAlign = 'left';
  textBaseline = 'alphabetic';
  dash: readonly number[] = [];
  /** The transforms so far, as the attribute has them. */
  moves = '';
  readonly #saved: object[] = [];
  #shapes: Html[] = [];
  #path = '';

  constructor(width: number, height: number) {
    this.canvas = { width, height, getContext: () => this };
  }

  markup(): Html {
    return html`${this.#shapes}`;
  }

  save(): void {
    this.#saved.push(Object.fromEntries(STATE.map((name) => [name, this[name]])));
  }

  restore(): void {
    Object.assign(this, this.#saved.pop());
  }

  translate(x: number, y: number): void {
    this.moves += `translate(${rounded(x)} ${rounded(y)})`;
  }

  rotate(radians: number): void {
    this.moves += `rotate(${rounded((180 * radians) / Math.PI)})`;
  }

  setLineDash(dash: readonly number[]): void {
    this.dash = dash;
  }

  /** Chart.js clears only the whole canvas. */
  clearRect(): void {
    this.#shapes = [];
  }

  /** The axes cover all points, and the pixel ratio is 1. */
  clip(): void {}
  setTransform(): void {}
  resetTransform(): void {}

  beginPath(): void {
    this.#path = '';
  }

  moveTo(x: number, y: number): void {
    this.#path += `M${rounded(x)} ${rounded(y)}`;
  }

  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${rounded(x)} ${rounded(y)}`;
  }

  rect(x: number, y: number, width: number, height: number): void {
    this.moveTo(x, y);
    this.#path += `h${rounded(width)}v${rounded(height)}h${rounded(-width)}Z`;
  }

  /** An arc of SVG cannot be a full circle, so this draws two halves. */
  arc(x: number, y: number, radius: number, from: number, to: number, isCounterclockwise: boolean = false): void {
    const pointAt = (angle: number): [number, number] => [x + radius * Math.cos(angle), y + radius * Math.sin(angle)];
    this.lineTo(...pointAt(from));
    for (const angle of [(from + to) / 2, to])
      this.#path += `A${radius} ${radius} 0 0 ${isCounterclockwise ? 0 : 1} ${pointAt(angle).map(rounded).join(' ')}`;
  }

  closePath(): void {
    this.#path += 'Z';
  }

  fill(): void {
    this.#addPath(`fill:${this.fillStyle}`);
  }

  stroke(): void {
    const dash = this.dash.length > 0 ? `;stroke-dasharray:${this.dash.map(rounded).join(' ')}` : '';
    this.#addPath(`fill:none;stroke:${this.strokeStyle};stroke-width:${this.lineWidth}${dash}`);
  }

  measureText(text: string): { width: number } {
    return { width: CHARACTER_WIDTH * this.#fontPx() * text.length };
  }

  fillText(text: string, x: number, y: number): void {
    const style = [
      `fill:${this.fillStyle}`,
      `font-size:${this.#fontPx()}px`,
      this.font.startsWith('600') && 'font-weight:600',
      this.textAlign in ANCHORS && `text-anchor:${ANCHORS[this.textAlign]}`,
      this.textBaseline in BASELINES && `dominant-baseline:${BASELINES[this.textBaseline]}`,
    ];
    const place = html`x="${rounded(x)}" y="${rounded(y)}"${this.#transform()}`;
    this.#shapes.push(html`<text ${place} style="${style.filter(Boolean).join(';')}">${text}</text>\n`);
  }

  /** A label's outline would repeat its text for a screen reader. */
  strokeText(): void {}

  #addPath(style: string): void {
    if (this.#path !== '') this.#shapes.push(html`<path d="${this.#path}"${this.#transform()} style="${style}"/>\n`);
  }

  #transform(): Html | false {
    return this.moves !== '' && html` transform="${this.moves}"`;
  }

  #fontPx(): number {
    return Number(/([\d.]+)px/.exec(this.font)?.[1]);
  }
}
