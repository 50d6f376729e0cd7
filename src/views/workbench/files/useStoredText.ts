import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { pollRun } from '../../../store/pollRun.ts';
import { readFile } from '../../../store/terminal/fileDrafts.ts';

const PAUSE_MS = 500;

/**
 * Follows a file's text, which is null if the file does not exist, and undefined until it has been read.
 * The setter renders at once, so that the old text never shows after a saved draft has been dropped.
 */
export function useStoredText(
  path: string,
): readonly [string | null | undefined, (text: string | null) => void] {
  const [text, setText] = useState<string | null>();
  useEffect(
    () =>
      pollRun(
        () => readFile(path),
        (found) => {
          setText(found);
          return PAUSE_MS;
        },
      ),
    [path],
  );
  return [text, (found) => flushSync(() => setText(found))];
}
