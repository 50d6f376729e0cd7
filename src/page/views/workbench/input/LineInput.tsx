import { useEffect, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { TerminalKey } from '../../../../model/protocol/terminal/TerminalInput.ts';
import {
  completionsOf,
  hintFor,
  type ConsoleCompletion,
} from '../../../store/console/completeCommand.ts';
import { INPUT_ID, takeInputFocus } from '../../../store/terminal/inputFocus.ts';
import { listTerminals, useTerminals } from '../../../store/terminal/terminals.ts';
import { isPast } from '../../../store/time/toNow.ts';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { Choices } from './Choices.tsx';
import styles from './LineInput.module.css';
import { finishWord, useLineEditor } from './useLineEditor.ts';
import { useShellCompletion, type Completer } from './useShellCompletion.ts';
import { useVocabulary } from './useVocabulary.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

interface LineInputProps {
  readonly terminal: number;
  readonly label: string;
  readonly prompt: string;
  readonly history: readonly string[];
  /** The node whose Redis commands are completed, or null. */
  readonly node: number | null;
  readonly complete?: Completer | undefined;
  /** Whether Enter after a backslash continues the line in the text box. */
  readonly joinsLines?: boolean;
  /** Resolves to the reason if the text is refused. The text then returns to the box. */
  readonly submit: (text: string) => Promise<string | null>;
  /** Returns false if the key keeps its usual meaning in a text box. */
  readonly onControl: (key: TerminalKey) => boolean;
  /** Shown at the end of the line. The children are shown above it. */
  readonly end?: ReactNode;
  readonly children: ReactNode;
}

type KeyPress = KeyboardEvent<HTMLTextAreaElement>;

const RECENT_MAX = 2;
/** The unsent text of each terminal, which must survive while the terminal is hidden. */
const unsent = new Map<number, string>();

/** A terminal's text box. Enter sends its lines, and Shift+Enter adds one. */
export function LineInput(props: LineInputProps) {
  const session = useSession();
  const { terminal, prompt, history, node } = props;
  const t = useT();
  const [line, setLine] = useState(unsent.get(terminal) ?? '');
  useEffect(() => void unsent.set(terminal, line), [terminal, line]);
  const [refusal, setRefusal] = useState<string | null>(null);
  const isActive = useTerminals(() => listTerminals(session)[0] === terminal);
  const isBack = useRun(isPast);
  const isNarrow = useIsNarrow();
  const vocabulary = useVocabulary(node, line !== '');
  const isCommand = node !== null && !line.includes('\n');
  const completions = isCommand ? completionsOf(line, vocabulary) : [];
  const editor = useLineEditor(line, setLine, history, completions);
  const shell = useShellCompletion(line, setLine, props.complete);

  async function send(): Promise<void> {
    // Clear the line before the engine answers, because the user may already type the next command.
    setLine('');
    unsent.delete(terminal);
    const reason = await props.submit((await shell.withPending(line)).replace(/\n$/, ''));
    setRefusal(reason);
    if (reason !== null) setLine((next) => next || line);
  }

  function onKeyDown(event: KeyPress): void {
    // Safari ends a composition before the key that confirms it, and marks that key with 229.
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    editor.onKey(event);
    shell.onKey(event);
    const control = findControlKey(event);
    if (control !== null && props.onControl(control)) event.preventDefault();
    if (control === 'interrupt') setLine('');
    if (event.key !== 'Enter' || event.shiftKey || (props.joinsLines && line.endsWith(' \\')))
      return;
    event.preventDefault();
    void send();
  }

  return (
    <div className={styles.foot}>
      {refusal && (
        <p className={styles.refusal} role="alert">
          {refusal}
        </p>
      )}
      {isBack && isActive && <p className={styles.past}>{t('console.past')}</p>}
      {props.children}
      <div className={styles.row}>
        <span className={styles.prompt}>{prompt}</span>
        <span className={styles.field}>
          <textarea
            {...(isActive && { id: INPUT_ID, ref: takeInputFocus })}
            {...PLAIN_TEXT}
            aria-label={props.label}
            value={line}
            onChange={(event) => setLine(event.target.value)}
            onKeyDown={onKeyDown}
          />
          <span className={styles.hint} aria-hidden data-typed={line.slice(0, 2_000)}>
            {isCommand && hintFor(line, vocabulary.commands)}
          </span>
        </span>
        {props.end}
      </div>
      <Choices
        choices={
          line === '' && isNarrow
            ? listRecent(history)
            : [...editor.completions, ...shell.completions]
        }
        line={line}
        onChoose={(chosen) => setLine(finishWord(chosen))}
      />
    </div>
  );
}

const PLAIN_TEXT = {
  autoComplete: 'off',
  autoCapitalize: 'off',
  autoCorrect: 'off',
  spellCheck: false,
  enterKeyHint: 'send',
} as const;

/** A phone has no arrow keys, so it offers the last short commands as buttons. */
function listRecent(history: readonly string[]): readonly ConsoleCompletion[] {
  const lines = new Set(history.toReversed().map((line) => line.trim()));
  return [...lines]
    .filter((line) => /^.{1,80}$/.test(line))
    .slice(0, RECENT_MAX)
    .map((line) => ({ word: line, line }));
}

/** Ctrl-C copies selected text, and Ctrl-D and Ctrl-Z edit a line that is not empty. */
function findControlKey({
  ctrlKey,
  altKey,
  shiftKey,
  key,
  currentTarget: box,
}: KeyPress): TerminalKey | null {
  if (!ctrlKey || altKey || shiftKey) return null;
  const keys: Readonly<Record<string, TerminalKey>> = {
    l: 'clear',
    ...(box.selectionStart === box.selectionEnd && { c: 'interrupt' }),
    ...(box.value === '' && { d: 'endOfFile', z: 'suspend' }),
  };
  return keys[key.toLowerCase()] ?? null;
}
