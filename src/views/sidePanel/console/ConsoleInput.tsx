import { toBytes } from '../../../base/utf8.ts';
import { COMMAND_BYTES_MAX } from '../../../protocol/limits.ts';
import { useState, type KeyboardEvent } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { hintFor, type Completion } from '../../../store/console/completeCommand.ts';
import { useConsole } from '../../../store/console/consoleLog.ts';
import { interruptConsole } from '../../../store/console/interruptConsole.ts';
import { focusConsole } from '../../../store/console/openConsole.ts';
import { promptOf } from '../../../store/console/promptOf.ts';
import {
  isTooLong,
  submitConsoleLine,
  type LineRefusal,
} from '../../../store/console/submitConsoleLine.ts';
import { useRun } from '../../../store/run.ts';
import { isPast } from '../../../store/time/toNow.ts';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { Choices } from './Choices.tsx';
import { useLineEditor } from './useLineEditor.ts';
import { useVocabulary } from './useVocabulary.ts';
import { CommandUnderWay } from './CommandUnderWay.tsx';
import styles from './ConsoleInput.module.css';

const RECENT_MAX = 2;

/**
 * The console's input line. Enter runs it, Tab completes (or moves the focus if there is no
 * completion), and the arrow keys recall history.
 */
export function ConsoleInput({ showsChoices }: { readonly showsChoices: boolean }) {
  const t = useT();
  const [line, setLine] = useState('');
  const [refusal, setRefusal] = useState<LineRefusal | null>(null);
  const node = useConsole((log) => log.node);
  const card = useRun((run) => run.summary?.nodes[node]);
  const isBack = useRun(isPast);
  const vocabulary = useVocabulary(node, line !== '');
  const { completions, onKey } = useLineEditor(line, setLine, vocabulary);
  const recent = useRecentLines();
  const prompt = promptOf(card);

  async function onEnter(): Promise<void> {
    // Clear the line before the engine answers, because the user may already type the next command.
    if (!isTooLong(line)) setLine('');
    setRefusal(await submitConsoleLine(line, prompt));
  }

  function onInterrupt(): void {
    interruptConsole();
    setLine('');
  }

  return (
    <div className={styles.foot}>
      {refusal && (
        <p className={styles.refusal} role="alert">
          {t(`console.${refusal}`, { bytes: toBytes(line).length, max: COMMAND_BYTES_MAX })}
        </p>
      )}
      {isBack && <p className={styles.past}>{t('console.past')}</p>}
      {!isBack && <CommandUnderWay />}
      <div className={styles.row}>
        <span className={styles.prompt}>{prompt}</span>
        <span className={styles.field}>
          <input
            ref={focusConsole}
            id="console-input"
            className={styles.input}
            aria-label={t('console.input', { endpoint: prompt.slice(0, -2) })}
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            value={line}
            onChange={(event) => setLine(event.target.value)}
            onKeyDown={(event) => {
              if (event.key === 'Enter' && !event.nativeEvent.isComposing) void onEnter();
              else if (isInterrupt(event)) onInterrupt();
              else onKey(event);
            }}
          />
          <span className={styles.hint} aria-hidden>
            <span className={styles.typed}>{line}</span>
            {hintFor(line, vocabulary.commands)}
          </span>
        </span>
      </div>
      {showsChoices && (
        <Choices
          choices={line === '' ? recent : completions}
          line={line}
          onChoose={(chosen) => setLine(`${chosen} `)}
        />
      )}
    </div>
  );
}

/** On a phone, returns the last commands, which the arrow keys recall elsewhere. */
function useRecentLines(): readonly Completion[] {
  const history = useConsole((log) => log.history);
  const lines = useIsNarrow() ? [...new Set(history.toReversed().map((line) => line.trim()))] : [];
  return lines.slice(0, RECENT_MAX).map((line) => ({ word: line, line }));
}

/** Whether this is Ctrl-C with no selected text to copy. */
function isInterrupt({ ctrlKey, key, currentTarget }: KeyboardEvent<HTMLInputElement>): boolean {
  const isCopying = currentTarget.selectionStart !== currentTarget.selectionEnd;
  return ctrlKey && key.toLowerCase() === 'c' && !isCopying;
}
