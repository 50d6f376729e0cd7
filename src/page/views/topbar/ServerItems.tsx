import type { StringKey } from '../../../text/i18n/translate.ts';
import { useT } from '../shared/language/useT.ts';
import {
  SERVER_LABELS,
  SERVER_NAMES,
  type ServerName,
} from '../../../model/protocol/servers/serverNames.ts';
import { serverOfRun } from '../../store/chosenServer.ts';
import { commonServer } from '../../store/nodeServers.ts';
import { notify } from '../../store/notices.ts';
import { DropHead, DropItem, DropSub } from '../../ui/DropMenu.tsx';
import { describeServer } from './describeDeployment.ts';
import type { Workspace } from '../../store/session/session.ts';
import { useRun, useWorkspace } from '../../store/session/context.ts';

/** The line that says what each server changes in a failover. */
const ABOUT: Readonly<Record<ServerName, StringKey>> = {
  'redis-7.0': 'topbar.aboutRedis70',
  'redis-7.2': 'topbar.aboutRedis72',
  'redis-7.4': 'topbar.aboutRedis74',
  'redis-8.8': 'topbar.aboutRedis88',
  'valkey-8.1': 'topbar.aboutValkey81',
  'valkey-9.1': 'topbar.aboutValkey91',
};

/** The submenu that names the server that the nodes run now, and replays the run on another one. */
export function ServerItems() {
  const workspace = useWorkspace();
  const t = useT();
  const server = useRun(serverOfRun);
  const current = useRun(commonServer);
  const name = useRun((run) => describeServer(t, run));
  return (
    <DropSub title={t('topbar.serverNamed', { name })}>
      <DropHead>{t(current === server ? 'topbar.serverWhy' : 'topbar.serverAtStart')}</DropHead>
      {SERVER_NAMES.map((one) => (
        <DropItem
          key={one}
          isChosen={one === server}
          description={t(ABOUT[one])}
          leadsTo="main"
          onSelect={() => choose(workspace, one)}
        >
          {SERVER_LABELS[one]}
        </DropItem>
      ))}
    </DropSub>
  );
}

function choose(workspace: Workspace, server: ServerName): void {
  import('../../store/switchServer.ts').then(
    ({ switchServer }) => switchServer(workspace, server),
    () => notify('notLoaded', 'bad'),
  );
}
