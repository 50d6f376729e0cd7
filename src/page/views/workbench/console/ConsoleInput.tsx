import { toBytes } from '../../../../model/base/utf8.ts';
import { useT } from '../../shared/language/useT.ts';
import { COMMAND_BYTES_MAX } from '../../../../model/protocol/limits.ts';
import type { TerminalKey } from '../../../../model/protocol/terminal/TerminalInput.ts';
import { clearConsole, useConsole } from '../../../store/console/consoleLog.ts';
import { interruptConsole } from '../../../store/console/interruptConsole.ts';
import { PASTED_LINES_MAX, submitConsoleText } from '../../../store/console/submitConsoleText.ts';
import { LineInput } from '../input/LineInput.tsx';
import { Unread } from '../input/Unread.tsx';
import { CommandUnderWay } from './CommandUnderWay.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

/** The text box of Terminal 1 at the console's prompt. */
export function ConsoleInput({ prompt }: { readonly prompt: string }) {
  const session = useSession();
  const t = useT();
  const node = useConsole((log) => log.node);
  const history = useConsole((log) => log.history);
  const unread = useConsole((log) => log.unread);

  async function submit(text: string): Promise<string | null> {
    const refusal = await submitConsoleText(session, text);
    const max = refusal === 'tooManyLines' ? PASTED_LINES_MAX : COMMAND_BYTES_MAX;
    return refusal && t(`console.${refusal}`, { bytes: toBytes(text).length, max });
  }

  return (
    <LineInput
      {...{ prompt, history, node, submit, onControl: (key) => onControl(session, key) }}
      terminal={1}
      label={t('console.input', { endpoint: prompt.slice(0, -2) })}
      joinsLines
    >
      <CommandUnderWay />
      <Unread lines={unread} count={unread.length} />
    </LineInput>
  );
}

function onControl(session: RunSession, key: TerminalKey): boolean {
  if (key === 'interrupt') interruptConsole(session);
  if (key === 'clear') clearConsole(session);
  if (key === 'endOfFile') void submitConsoleText(session, 'exit');
  return key !== 'suspend';
}
