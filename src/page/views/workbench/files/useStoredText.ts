import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { pollRun } from '../../../store/pollRun.ts';
import { readFile } from '../../../store/terminal/fileDrafts.ts';
import type { FileLocation } from '../../../../model/protocol/terminal/TerminalView.ts';
import { useSession } from '../../../store/session/context.ts';

const PAUSE_MS = 500;

/**
 * Follows a file's text, which is null if the file does not exist, and undefined until it has been read.
 * The setter renders at once, so that the old text never shows after a saved draft has been dropped.
 */
export function useStoredText({
  machine,
  path,
}: FileLocation): readonly [string | null | undefined, (text: string | null) => void] {
  const session = useSession();
  const [text, setText] = useState<string | null>();
  useEffect(
    () =>
      pollRun(
        session,
        () => readFile(session, { machine, path }),
        (found) => {
          setText(found);
          return PAUSE_MS;
        },
      ),
    [session, machine, path],
  );
  return [text, (found) => flushSync(() => setText(found))];
}
