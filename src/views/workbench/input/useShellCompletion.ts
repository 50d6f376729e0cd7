import { useEffect, useState, type KeyboardEvent } from 'react';
import type { Completion } from '../../../store/console/completeCommand.ts';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { finishWord, type LineEditor } from './useLineEditor.ts';

export type Completer = (line: string) => Promise<readonly Completion[]>;

/**
 * Tab completes the word before the cursor as far as it is unambiguous, and lists the candidates, as bash
 * does. Tab moves the focus on an empty line, and Shift+Tab or Escape followed by Tab always do.
 */
export function useShellCompletion(
  line: string,
  setLine: (line: string) => void,
  complete: Completer | undefined,
): LineEditor {
  const [listed, setListed] = useState({ line: '', completions: [] as readonly Completion[] });
  const [isLeaving, setLeaving] = useState(false);
  // A phone has no Tab key, so it lists the candidates while the user types.
  const listsAtOnce = useIsNarrow() && /^.{1,500}$/.test(line) && !line.endsWith(' ');
  useEffect(() => {
    if (listsAtOnce && listed.line !== line)
      void complete?.(line).then((completions) => setListed({ line, completions }));
  }, [listsAtOnce, listed.line, line, complete]);

  async function completeAtCursor(box: HTMLTextAreaElement): Promise<void> {
    const head = line.slice(0, box.selectionStart);
    const found = (await complete?.(head)) ?? [];
    if (box.value !== line) return;
    const common = found.map((one) => one.line).reduce(commonStart, found[0]?.line ?? '');
    const completed = found.length === 1 && head === line ? finishWord(common) : common;
    if (completed.length > head.length) box.setRangeText(completed, 0, head.length, 'end');
    setLine(box.value);
    setListed({ line: box.value, completions: found.length > 1 && head === line ? found : [] });
    // Once Tab has nothing more to complete or to list, the next one moves the focus.
    setLeaving(box.value === line && (found.length === 0 || listed.line === line));
  }

  function onKey(event: KeyboardEvent<HTMLTextAreaElement>): void {
    setLeaving(event.key === 'Escape');
    if (event.key !== 'Tab' || event.shiftKey || isLeaving || line === '' || !complete) return;
    event.preventDefault();
    void completeAtCursor(event.currentTarget);
  }

  return { completions: complete && listed.line === line ? listed.completions : [], onKey };
}

function commonStart(a: string, b: string): string {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return a.slice(0, length);
}
