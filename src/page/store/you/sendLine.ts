import { splitWords } from '../../../model/base/splitWords.ts';
import { toBytes } from '../../../model/base/utf8.ts';
import { isOperatorLine } from '../../../model/protocol/isOperatorLine.ts';
import { COMMAND_BYTES_MAX } from '../../../model/protocol/limits.ts';
import { consoleStore } from '../console/consoleLog.ts';
import { showConsole } from '../console/openConsole.ts';
import { isTooLong } from '../console/submitConsoleLine.ts';
import { OWN_WORD } from '../console/submitConsoleText.ts';
import { notify } from '../notices.ts';
import { sendCommand } from './sendCommand.ts';
import { youStore } from './youBox.ts';
import type { RunSession } from '../session/session.ts';

/** Sends a line from the command box. A line that cannot be sent stays there, and a notice says why. */
export async function sendLine(session: RunSession, line: string): Promise<void> {
  if (isTooLong(line)) return notify('youTooLong', 'info', { max: COMMAND_BYTES_MAX });
  const argv = splitWords(toBytes(line.trim()));
  if (!argv) return notify('youQuotes');
  if (isOperatorLine(argv) || OWN_WORD.test(argv[0]?.toLowerCase() ?? ''))
    return notify('youNotCommand');
  if (consoleStore.get(session).underWay === 'program') {
    showConsole(session);
    return notify('youBusy');
  }
  const { draft } = youStore.get(session);
  youStore.set(session, { draft: '' });
  if (!(await sendCommand(session, argv))) youStore.set(session, { draft });
}
