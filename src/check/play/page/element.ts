type Child = Node | string | null;
type Attribute = string | number | boolean | (() => void);

/** An element with attributes, listeners and children. Strings become text, never markup. */
export function element<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  attributes: Readonly<Record<string, Attribute>> = {},
  ...children: readonly (Child | readonly Child[])[]
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes))
    if (typeof value === 'function') made.addEventListener(name, value);
    else if (value === true) made.setAttribute(name, '');
    else if (value !== false) made.setAttribute(name, String(value));
  made.append(...children.flat().filter((child) => child !== null));
  return made;
}

/** A button that keeps the focus while it has no effect. */
export function enable(button: HTMLButtonElement, isOn: boolean): void {
  button.setAttribute('aria-disabled', String(!isOn));
}

/** Sets the text only if it differs: less work for the browser and for screen readers. */
export function setText(target: HTMLElement, text: string): void {
  if (target.textContent !== text) target.textContent = text;
}
