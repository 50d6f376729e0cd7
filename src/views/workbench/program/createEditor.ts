/**
 * Creates the CodeMirror editor. In a shadow root, CodeMirror uses an adopted style sheet, so it
 * needs no inline style element. Tab is not bound, so it moves the focus out of the editor.
 */
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxTree } from '@codemirror/language';
import { Compartment, type EditorState, type Extension } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  WidgetType,
  type DecorationSet,
} from '@codemirror/view';
import { editorTheme } from '../editorTheme.ts';
import { findUnsharedVariables } from './findUnsharedVariables.ts';

interface Annotations {
  readonly label: string;
  readonly unsharedNote: string;
  /** The 1-based line of an error or a violation, and the text below it. */
  readonly line: number | null;
  readonly lineNote: string;
}

export interface CodeEditor {
  setSource(source: string): void;
  annotate(annotations: Annotations): void;
  destroy(): void;
}

export function createEditor(
  host: HTMLElement,
  source: string,
  onChange: (source: string) => void,
): CodeEditor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  let shownLine: number | null = null;
  const annotated = new Compartment();
  const view = new EditorView({
    root,
    parent: root,
    doc: source,
    extensions: [
      javascriptLanguage,
      editorTheme,
      lineNumbers(),
      history(),
      indentOnInput(),
      bracketMatching(),
      highlightSpecialChars(),
      keymap.of([...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (docChanged) onChange(state.doc.toString());
      }),
      annotated.of([]),
    ],
  });
  return {
    setSource: (insert) => {
      const { doc } = view.state;
      if (!doc.eq(view.state.toText(insert)))
        view.dispatch({ changes: { from: 0, to: doc.length, insert } });
    },
    annotate: (annotations) => {
      const marked = findLine(view.state, annotations.line);
      view.dispatch({ effects: annotated.reconfigure(toExtension(annotations)) });
      // `scrollIntoView` would also scroll the panel, in which the user may be reading the reference.
      if (marked && annotations.line !== shownLine && !view.hasFocus)
        view.scrollDOM.scrollTop = view.lineBlockAt(marked.from).top - host.clientHeight / 2;
      shownLine = annotations.line;
    },
    destroy: () => view.destroy(),
  };
}

function findLine(
  { doc }: EditorState,
  line: number | null,
): { readonly from: number; readonly to: number } | null {
  return line !== null && line >= 1 && line <= doc.lines ? doc.line(line) : null;
}

function toExtension(annotations: Annotations): Extension {
  return [
    EditorView.contentAttributes.of({ 'aria-label': annotations.label, tabindex: '0' }),
    EditorView.decorations.compute(['doc', 'selection'], (state) => decorate(state, annotations)),
  ];
}

function decorate(
  state: EditorState,
  { unsharedNote, line, lineNote }: Annotations,
): DecorationSet {
  const ends = new Set(
    findUnsharedVariables(syntaxTree(state)).map((at) => state.doc.lineAt(at).to),
  );
  const ranges = [...ends].map((at) => noteBelow(unsharedNote, false).range(at));
  const marked = findLine(state, line);
  if (marked)
    ranges.push(
      Decoration.line({ attributes: { 'data-harm': '' } }).range(marked.from),
      noteBelow(lineNote, true).range(marked.to),
    );
  return Decoration.set(ranges, true);
}

function noteBelow(text: string, isHarm: boolean): Decoration {
  return Decoration.widget({ widget: new Note(text, isHarm), block: true, side: 1 });
}

class Note extends WidgetType {
  readonly #text: string;
  readonly #isHarm: boolean;

  constructor(text: string, isHarm: boolean) {
    super();
    this.#text = text;
    this.#isHarm = isHarm;
  }

  override eq(other: Note): boolean {
    return other.#text === this.#text;
  }

  override toDOM(): HTMLElement {
    const element = document.createElement('div');
    element.textContent = this.#text;
    element.setAttribute('role', 'note');
    element.toggleAttribute('data-harm', this.#isHarm);
    return element;
  }
}
