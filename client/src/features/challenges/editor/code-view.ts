import { defaultKeymap, history, historyField, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { Annotation, EditorState, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, type DecorationSet } from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** The text, selection and undo history, as CodeMirror serialises them. */
export type EditorSnapshot = { readonly state: unknown };

export type CodeViewOptions = {
  readonly snapshot: EditorSnapshot | null;
  readonly source: string;
  readonly label: string;
  /** Called for the user's own edits, and not for `setSource`. */
  readonly onchange: (source: string) => void;
  readonly onsubmit: () => void;
};

const SNAPSHOT_FIELDS = { history: historyField };
/** Edits from another tab are steps too, and must not push this tab's own out. */
const UNDO_STEPS = 1000;
const external = Annotation.define<true>();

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

  constructor(host: HTMLElement, { source, snapshot, label, onchange, onsubmit }: CodeViewOptions) {
    // In a shadow root CodeMirror uses constructed style sheets, which the content security policy allows.
    const root = host.attachShadow({ mode: 'open' });
    const submit = (): boolean => {
      onsubmit();
      return true;
    };
    const extensions = [
      lineNumbers(),
      history({ minDepth: UNDO_STEPS }),
      indentOnInput(),
      bracketMatching(),
      javascriptLanguage,
      syntaxHighlighting(COLOURS),
      THEME,
      crashMark,
      keymap.of([{ key: 'Mod-Enter', run: submit }, ...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.updateListener.of(({ transactions, state }) => {
        if (transactions.some((edit) => edit.docChanged && !edit.annotation(external)))
          onchange(state.doc.toString());
      }),
    ];
    const state =
      snapshot === null
        ? EditorState.create({ doc: source, extensions })
        : EditorState.fromJSON(snapshot.state, { extensions }, SNAPSHOT_FIELDS);
    const scrollTo = snapshot === null ? undefined : EditorView.scrollIntoView(state.selection.main);
    this.#view = new EditorView({ root, parent: root, state, scrollTo });
    // Typing resumes where it was interrupted, unless that would open an on-screen keyboard.
    const isFocusFree = document.activeElement === document.body;
    if (snapshot !== null && isFocusFree && !matchMedia('(pointer: coarse)').matches) this.#view.focus();
  }

  /** Replaces the text in one step that can be undone. */
  setSource(source: string): void {
    const shown = this.#view.state.doc.toString();
    if (shown !== source)
      this.#view.dispatch({ changes: changedRange(shown, source), annotations: external.of(true) });
  }

  /** Marks a line, counted from 1, and moves the cursor there. */
  showCrash(line: number): void {
    const { doc } = this.#view.state;
    const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)));
    this.#view.dispatch({ effects: markCrash.of(from), selection: { anchor: from }, scrollIntoView: true });
  }

  snapshot(): EditorSnapshot {
    const { state } = this.#view;
    return { state: state.toJSON(SNAPSHOT_FIELDS) };
  }

  destroy(): void {
    this.#view.destroy();
  }
}

/** Leaves out the common start and end, so that the cursor stays where it is. */
function changedRange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from += 1;
  let tail = 0;
  while (from + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail += 1;
  return { from, to: before.length - tail, insert: after.slice(from, after.length - tail) };
}
