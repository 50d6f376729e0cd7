import { Server } from 'lucide-react';
import { DropMenu } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';
import { useT } from '../shared/language/useT.ts';
import { describeDeployment } from './describeDeployment.ts';
import { useRun } from '../../store/session/context.ts';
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
