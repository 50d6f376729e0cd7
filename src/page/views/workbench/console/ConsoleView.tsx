import { Eraser } from 'lucide-react';
import type { ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { allowedNow } from '../../../store/challenge/rules.ts';
import {
  clearConsole,
  setConsoleNode,
  setFollowing,
  useConsole,
} from '../../../store/console/consoleLog.ts';
import { promptOf } from '../../../store/console/promptOf.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { isClusterRun } from '../../../store/run.ts';
import { offersShell } from '../../../store/terminal/offersShell.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { Log } from '../log/Log.tsx';
import styles from '../Terminal.module.css';
import { Terminal } from '../Terminal.tsx';
import { ConsoleInput } from './ConsoleInput.tsx';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

/**
 * Terminal 1 at the prompt of a redis-cli that is connected to a chosen node. Each command is recorded
 * as an input of the run.
 */
export function ConsoleView({ extra }: { readonly extra?: ReactNode }) {
  const session = useSession();
  const t = useT();
  const node = useConsole((log) => log.node);
  const isFollowing = useConsole((log) => log.isFollowing);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const head = (
    <>
      <b>redis-cli</b>
      <NodeSelect
        className={styles.endpoint}
        label={t('console.endpoint')}
        cards={cards}
        node={node}
        hasAddress
        onChoose={(node) => setConsoleNode(session, node)}
      />
      <label className={styles.follow} title={t('console.follow')}>
        <input
          type="checkbox"
          aria-label={t('console.follow')}
          checked={isFollowing}
          onChange={(event) => setFollowing(session, event.target.checked)}
        />
        <code>-c</code>
        <span aria-hidden>{t('console.followShort')}</span>
      </label>
      <IconButton
        label={t('console.clear')}
        icon={<Eraser size={16} />}
        onClick={() => clearConsole(session)}
      />
      {extra}
    </>
  );
  return (
    <Terminal terminal={1} head={head}>
      <Log terminal={1} label={t('console.log')} consolePrompt={promptOf(cards[node])}>
        <Welcome endpoint={`${cards[node]?.ip}:${cards[node]?.port}`} />
      </Log>
      <ConsoleInput prompt={promptOf(cards[node])} />
    </Terminal>
  );
}

function Welcome({ endpoint }: { readonly endpoint: string }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isEmpty = useConsole(({ entries }) => entries.length === 0);
  const usual = useRun(isClusterRun) ? 'console.welcome' : 'console.welcomeAlone';
  const isInLesson = useLesson(isLessonOpen);
  const logsIn = useRun(({ summary }) => summary?.clients.logsIn === true) && !isInLesson;
  if (!isEmpty) return null;
  return (
    <>
      <p>
        {t(allowedNow(workspace) === undefined ? usual : 'console.welcomeChallenge', { endpoint })}
      </p>
      {offersShell(session) && <p>{t('console.exit')}</p>}
      {logsIn && <p>{t('console.loggedIn')}</p>}
    </>
  );
}
