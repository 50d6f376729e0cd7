import { useShallow } from 'zustand/react/shallow';
import { useT } from '../shared/language/useT.ts';
import type { TerminalKey } from '../../../model/protocol/terminal/TerminalInput.ts';
import { TYPED_CHARS_MAX } from '../../../model/protocol/terminal/terminalLimits.ts';
import { FIRST_PROMPTS } from '../../../model/protocol/terminal/TerminalView.ts';
import type { ConsoleCompletion } from '../../store/console/completeCommand.ts';
import { clearConsole, rememberLine, useConsole } from '../../store/console/consoleLog.ts';
import { interruptConsole } from '../../store/console/interruptConsole.ts';
import { pressKey, rememberShellLine, typeText } from '../../store/terminal/terminalActions.ts';
import { findView, useTerminals } from '../../store/terminal/terminals.ts';
import { Button } from '../../ui/Button.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { useLasts } from '../../ui/useLasts.ts';
import { CommandUnderWay } from './console/CommandUnderWay.tsx';
import { LineInput } from './input/LineInput.tsx';
import { Unread } from './input/Unread.tsx';
import { findProgramPrompt } from './log/listRows.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** Most commands end sooner than this, and the Stop button would only flash. */
const STOP_DELAY_MS = 400;

/** The text box of a terminal in the shell, whichever program reads it. */
export function ShellInput({ terminal }: { readonly terminal: number }) {
  const session = useSession();
  const t = useT();
  const first = useRun(({ setup }) => FIRST_PROMPTS[setup?.lab ? 'lab' : 'clients']);
  const { reader, prompt, isIdle, hasJob, unreadCount } = useTerminals(
    useShallow(() => readStatus(session, terminal, first)),
  );
  const unread = useTerminals(useShallow(() => findView(session, terminal)?.unread ?? []));
  const sent = useTerminals(
    useShallow((state) =>
      state.sent.flatMap((one) => (one.terminal === terminal ? (one.text ?? []) : [])),
    ),
  ).flatMap((text) => text.split('\n'));
  const isRedis = reader === 'redis';
  const node = useRun(
    ({ summary }) => summary?.nodes.find(({ port }) => prompt.includes(`:${port}`))?.index ?? 0,
  );
  const redisHistory = useConsole((log) => log.history);
  const shellHistory = useTerminals((state) => state.history);
  const canStop = useLasts(!isIdle && !isRedis && (hasJob || reader === 'shell'), STOP_DELAY_MS);

  async function submit(text: string): Promise<string | null> {
    if (text.length > TYPED_CHARS_MAX)
      return t('workbench.tooLong', { chars: text.length, max: TYPED_CHARS_MAX });
    (isRedis ? rememberLine : rememberShellLine)(session, text);
    return (await typeText(session, terminal, text)) ? null : t('workbench.notSent');
  }

  function onControl(key: TerminalKey): boolean {
    if (key === 'suspend' && reader === 'shell') return false;
    if (key === 'clear' && terminal === 1) clearConsole(session);
    if (key !== 'interrupt' || !isIdle || sent.length > 0) void pressKey(session, terminal, key);
    else if (terminal === 1) interruptConsole(session);
    return true;
  }

  return (
    <LineInput
      {...{ terminal, submit, onControl }}
      label={t('workbench.input')}
      prompt={sent.length > 0 ? '' : prompt}
      history={isRedis ? redisHistory : shellHistory}
      node={isRedis ? node : null}
      complete={reader === 'shell' ? (line) => completeInShell(session, terminal, line) : undefined}
      end={
        canStop && (
          <Button onClick={() => onControl('interrupt')}>
            {t('console.interrupt')}
            <Kbd keys="Ctrl C" />
          </Button>
        )
      }
    >
      {terminal === 1 && <CommandUnderWay />}
      <Unread prompt={prompt} lines={[...unread, ...sent]} count={unreadCount + sent.length} />
    </LineInput>
  );
}

function readStatus(session: RunSession, terminal: number, firstPrompt: string) {
  const view = findView(session, terminal);
  return {
    reader: view?.reader ?? 'shell',
    prompt: view === undefined ? firstPrompt : view.prompt + findProgramPrompt(view),
    isIdle: view?.isIdle ?? true,
    hasJob: Boolean(view?.command),
    unreadCount: view?.unreadCount ?? 0,
  };
}

async function completeInShell(
  session: RunSession,
  terminal: number,
  line: string,
): Promise<readonly ConsoleCompletion[]> {
  const answer = await session.ask('terminal.complete', { terminal, line });
  if (!answer.ok) return [];
  const { start, words } = answer.value;
  return words.map((word) => ({ word, line: line.slice(0, start) + word }));
}
