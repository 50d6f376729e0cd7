import { useRef, useState, type KeyboardEvent } from 'react';
import {
  completionsOf,
  type Completion,
  type Vocabulary,
} from '../../../store/console/completeCommand.ts';
import { useConsole } from '../../../store/console/consoleLog.ts';

interface LineEditor {
  /** The completions of what the user has typed. */
  readonly completions: readonly Completion[];
  /** Handles the arrow keys, which recall history, and Tab, which steps through the completions. */
  readonly onKey: (event: KeyboardEvent) => void;
}

export function useLineEditor(
  line: string,
  setLine: (line: string) => void,
  vocabulary: Vocabulary,
): LineEditor {
  const history = useConsole((log) => log.history);
  const place = useRef(0);
  const draft = useRef('');
  /** The completions that Tab is stepping through, for as long as the line is one of them. */
  const [cycle, setCycle] = useState<readonly Completion[]>([]);
  const at = cycle.findIndex((one) => one.line === line);
  const completions = at >= 0 ? cycle : completionsOf(line, vocabulary);

  function recall(step: number): void {
    if (place.current === 0) draft.current = line;
    place.current = Math.max(0, Math.min(history.length, place.current + step));
    setLine(place.current === 0 ? draft.current : (history.at(-place.current) ?? ''));
  }

  /** Tab moves the focus if it has nothing to complete, and after the last completion. */
  function complete(event: KeyboardEvent): void {
    const next = completions.slice(at + 1).find((one) => one.line !== line);
    if (next === undefined) return;
    event.preventDefault();
    setCycle(completions.length > 1 ? completions : []);
    setLine(next.line);
  }

  function onKey(event: KeyboardEvent): void {
    if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
      event.preventDefault();
      return recall(event.key === 'ArrowUp' ? 1 : -1);
    }
    place.current = 0;
    if (event.key === 'Tab' && !event.shiftKey) complete(event);
    else setCycle([]);
  }

  return { completions, onKey };
}
