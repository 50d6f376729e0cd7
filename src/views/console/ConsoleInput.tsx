import { COMMAND_BYTES_MAX } from '../../protocol/limits.ts';
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { useT } from '../../i18n/useT.ts';
import type { CommandHelp } from '../../protocol/CommandHelp.ts';
import { completionsOf, hintFor } from '../../store/console/completeCommand.ts';
import { useConsole } from '../../store/console/consoleLog.ts';
import { interruptConsole } from '../../store/console/interruptConsole.ts';
import { askHost } from '../../store/link/link.ts';
import {
  isTooLong,
  submitConsoleLine,
  type LineRefusal,
} from '../../store/console/submitConsoleLine.ts';
import { serverOfNode } from '../../store/nodeServers.ts';
import { useRun } from '../../store/run.ts';
import { isPast } from '../../store/time/toNow.ts';
import { toBytes } from '../../formats/toBytes.ts';
import { CommandUnderWay } from './CommandUnderWay.tsx';
import styles from './ConsoleInput.module.css';

/**
 * The console's input line. Enter runs it, Tab completes (or moves the focus if there is no
 * completion), and the arrow keys recall history.
 */
export function ConsoleInput() {
  const t = useT();
  const input = useRef<HTMLInputElement>(null);
  const [line, setLine] = useState('');
  const [refusal, setRefusal] = useState<LineRefusal | null>(null);
  const node = useConsole((log) => log.node);
  const card = useRun((run) => run.summary?.nodes[node]);
  const isBack = useRun(isPast);
  const commands = useCommands(node);
  const keys = useLineKeys(line, setLine, commands);
  const prompt = `${card?.ip ?? '?'}:${card?.port ?? '?'}> `;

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
            ref={input}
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
              else keys(event);
            }}
          />
          <span className={styles.hint} aria-hidden>
            <span className={styles.typed}>{line}</span>
            {hintFor(line, commands)}
          </span>
        </span>
      </div>
    </div>
  );
}

/** Whether this is Ctrl-C with no selected text to copy. */
function isInterrupt({ ctrlKey, key, currentTarget }: KeyboardEvent<HTMLInputElement>): boolean {
  const isCopying = currentTarget.selectionStart !== currentTarget.selectionEnd;
  return ctrlKey && key.toLowerCase() === 'c' && !isCopying;
}

/** Returns the commands of a node's server, for completion. */
function useCommands(node: number): readonly CommandHelp[] {
  const [commands, setCommands] = useState<readonly CommandHelp[]>([]);
  const generation = useRun((run) => run.generation);
  const server = useRun((run) => serverOfNode(run, node));
  useEffect(() => {
    if (generation === 0) return undefined;
    let isStale = false;
    void askHost('console.commands', server).then((answer) => {
      if (answer.ok && !isStale) setCommands(answer.value);
    });
    return () => {
      isStale = true;
    };
  }, [generation, server]);
  return commands;
}

/** Returns a key handler for history (arrow keys) and completion (Tab). */
function useLineKeys(
  line: string,
  setLine: (line: string) => void,
  commands: readonly CommandHelp[],
) {
  const history = useConsole((log) => log.history);
  const place = useRef(0);
  const draft = useRef('');
  const typed = useRef<string | null>(null);
  const choice = useRef(0);

  function recall(step: number): void {
    if (place.current === 0) draft.current = line;
    place.current = Math.max(0, Math.min(history.length, place.current + step));
    const at = history.length - place.current;
    setLine(place.current === 0 ? draft.current : (history[at] ?? ''));
  }

  return (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      event.preventDefault();
      return recall(event.key === 'ArrowUp' ? 1 : -1);
    }
    if (event.key !== 'Tab' || event.shiftKey) {
      typed.current = null;
      place.current = 0;
      return undefined;
    }
    typed.current ??= line;
    const found = completionsOf(typed.current, commands);
    const next = found[choice.current % Math.max(1, found.length)];
    if (next === undefined || (found.length === 1 && next === line.trim().toUpperCase())) {
      typed.current = null;
      choice.current = 0;
      return undefined;
    }
    event.preventDefault();
    choice.current += 1;
    setLine(next);
    return undefined;
  };
}
