import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import { tags } from '@lezer/highlight';

export type CodeViewOptions = {
  readonly source: string;
  readonly label: string;
  readonly onchange: (source: string) => void;
  readonly onsubmit: () => void;
};

const COLOURS = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--accent)' },
  { tag: [tags.string, tags.regexp], color: 'var(--ok)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--info)' },
  { tag: tags.comment, color: 'var(--ink-faint)', fontStyle: 'italic' },
]);

const THEME = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink) !important', paddingBlock: 'var(--space-2)' },
  '.cm-gutters': { border: '0', backgroundColor: 'var(--sunken)', color: 'var(--ink-faint)' },
  '.crashed': { backgroundColor: 'var(--fail-tint)', boxShadow: 'inset 3px 0 var(--fail)' },
});

/** Carries the start of the line to mark. The mark lasts until the next edit. */
const markCrash = StateEffect.define<number>();
const crashMark = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, docChanged }) {
    const start = effects.find((effect) => effect.is(markCrash))?.value;
    if (start !== undefined) return Decoration.set(Decoration.line({ class: 'crashed' }).range(start));
    return docChanged ? Decoration.none : marks;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** A JavaScript editor that fills `host`. */
export class CodeView {
  readonly #view: EditorView;

  constructor(host: HTMLElement, { source, label, onchange, onsubmit }: CodeViewOptions) {
    // In a shadow root CodeMirror uses constructed style sheets, which the content security policy allows.
    const root = host.attachShadow({ mode: 'open' });
    const submit = (): boolean => {
      onsubmit();
      return true;
    };
    this.#view = new EditorView({
      root,
      parent: root,
      doc: source,
      extensions: [
        lineNumbers(),
        history(),
        indentOnInput(),
        bracketMatching(),
        javascriptLanguage,
        syntaxHighlighting(COLOURS),
        THEME,
        crashMark,
        keymap.of([{ key: 'Mod-Enter', run: submit }, ...defaultKeymap, ...historyKeymap, indentWithTab]),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (docChanged) onchange(state.doc.toString());
        }),
      ],
    });
  }

  /** Replaces the text in one step that can be undone. */
  setSource(source: string): void {
    const { doc } = this.#view.state;
    if (doc.toString() !== source)
      this.#view.dispatch({ changes: { from: 0, to: doc.length, insert: source } });
  }

  /** Marks a line, counted from 1, and moves the cursor there. */
  showCrash(line: number): void {
    const { doc } = this.#view.state;
    const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    this.#view.dispatch({ effects: markCrash.of(from), selection: { anchor: from }, scrollIntoView: true });
  }

  destroy(): void {
    this.#view.destroy();
  }
}
