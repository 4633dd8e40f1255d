/** CodeMirror for TypeScript. Tab is not bound, so that it moves the focus as everywhere else. */
import { defaultKeymap, history, historyField, historyKeymap, isolateHistory } from '@codemirror/commands';
import { javascript } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';

/** By file name: the undo history of a closed editor, and the text that it applies to. */
const histories = new Map<string, { text: string; undo: unknown }>();

/** Call it after the editor has been removed, which saves its history. */
export function forgetUndoHistories(): void {
  histories.clear();
}

export class Editor {
  readonly #fileName: string;
  readonly #view: EditorView;

  constructor(fileName: string, text: string, onChange: (text: string) => void) {
    this.#fileName = fileName;
    const earlier = histories.get(fileName);
    this.#view = new EditorView({
      doc: text,
      extensions: [
        lineNumbers(),
        lintGutter(),
        highlightActiveLine(),
        highlightSpecialChars(),
        history(),
        earlier?.text === text ? historyField.init(() => earlier.undo) : [],
        indentOnInput(),
        bracketMatching(),
        javascript({ typescript: true }),
        syntaxHighlighting(classHighlighter),
        keymap.of([...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'), ...historyKeymap]), // it runs the grader
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': `Your file, ${fileName}`, tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, state }) => docChanged && onChange(state.doc.toString())),
      ],
    });
  }

  get root(): HTMLElement {
    return this.#view.dom;
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  set text(text: string) {
    if (text === this.text) return;
    const changes = { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, annotations: isolateHistory.of('full') });
    this.mark(null, '');
  }

  /** Underlines a line, or (`null`) none. */
  mark(line: number | null, message: string): void {
    const diagnostics = line === null ? [] : [{ ...this.#codeAt(line), severity: 'error', message } as const];
    this.#view.dispatch(setDiagnostics(this.#view.state, diagnostics));
  }

  /** Puts the cursor on a line, and scrolls only the editor. */
  reveal(line: number): void {
    const { from } = this.#codeAt(line);
    this.#view.dispatch({ selection: { anchor: from } });
    this.#view.requestMeasure({
      read(view) {
        const { top, bottom } = view.lineBlockAt(Math.min(from, view.state.doc.length));
        const { clientHeight } = view.scrollDOM;
        return bottom < clientHeight ? 0 : top - clientHeight / 2;
      },
      write: (top, view) => view.scrollDOM.scrollTo({ top }),
    });
  }

  focus(): void {
    this.root.scrollIntoView({ block: 'nearest' });
    this.#view.focus();
  }

  remove(): void {
    histories.set(this.#fileName, { text: this.text, undo: this.#view.state.field(historyField) });
    this.#view.destroy();
  }

  /** The range of a line without its indentation. */
  #codeAt(line: number): { from: number; to: number } {
    const { doc } = this.#view.state;
    const { to, text } = doc.line(Math.min(Math.max(1, line), doc.lines));
    return { from: to - text.trimStart().length, to };
  }
}
