import { Server } from 'lucide-react';
import { isRemoved, isSentinel } from '../../../model/protocol/deployment.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { commonServer } from '../../store/nodeServers.ts';
import { isClusterRun, useRun, type RunState } from '../../store/run.ts';
import { DropMenu } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useT, type T } from '../shared/language/useT.ts';
import styles from './TopBar.module.css';

export const DeploymentItems = lazyComponent(() =>
  import('./DeploymentItems.tsx').then((part) => part.DeploymentItems),
);

/** Selects the menu's button, which takes the focus when the settings close. */
export const DEPLOYMENT_BUTTON = '[data-deployment] > button';

/** Names the deployment's size and server, and has the items that change or replace it. */
export function DeploymentMenu({ isIcon = false }: { readonly isIcon?: boolean }) {
  const t = useT();
  const name = useRun((run) => describeDeployment(t, run));
  // The deployment is unknown while a saved run or a link is being opened.
  if (name === null) return null;
  return (
    <div className={styles.deployment} data-deployment>
      <DropMenu
        look="quiet"
        align="start"
        label={t('topbar.deployment', { name })}
        trigger={isIcon ? <Server size={16} aria-hidden /> : <span>{name}</span>}
        hasChevron={!isIcon}
      >
        <DeploymentItems />
      </DropMenu>
    </div>
  );
}

function describeDeployment(t: T, run: RunState): string | null {
  if (run.setup === null) return null;
  const server = describeServer(t, run);
  const size = describeSize(t, run);
  return size === null ? server : t('topbar.sizeAndServer', { size, server });
}

export function describeServer(t: T, run: RunState): string {
  const server = commonServer(run);
  return server === null ? t('topbar.serverMixed') : SERVER_LABELS[server];
}

/** The size leaves out roles and states, so that a fault does not change it. */
function describeSize(t: T, run: RunState): string | null {
  const { summary } = run;
  const nodes = summary?.nodes.filter((node) => !isRemoved(node)) ?? [];
  if (summary === null || nodes.length === 0) return null;
  if (isClusterRun(run) && summary.deployment.stage === 'inService') {
    const shards = summary.shards.filter((shard) =>
      shard.nodes.some((node) => !isRemoved(summary.nodes[node])),
    );
    return t('topbar.shards', { count: shards.length });
  }
  const sentinels = nodes.filter(isSentinel).length;
  return sentinels > 0
    ? t('topbar.sentinels', { count: sentinels })
    : t('topbar.nodes', { count: nodes.length });
}
