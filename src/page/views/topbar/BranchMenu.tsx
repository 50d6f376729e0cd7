import { GitBranch } from 'lucide-react';
import { formatClock } from '../../../model/base/formatTime.ts';
import { useT, type T } from '../shared/language/useT.ts';
import { switchBranch } from '../../store/actions.ts';
import { DropHead, DropItem, DropMenu } from '../../ui/DropMenu.tsx';
import { behaviourOf } from '../../store/behaviourOf.ts';
import { openPair } from '../../store/compare/compare.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './TopBar.module.css';

function nameOf(t: T, id: number): string {
  return id === 0 ? t('topbar.main') : t('topbar.branchName', { id });
}

/**
 * A menu of the run's branches, which are alternative histories that the user creates by rewinding
 * and then taking an action, or with Undo. It appears once there is a second branch.
 */
export function BranchMenu() {
  const t = useT();
  const name = nameOf(
    t,
    useRun((run) => run.transport.branch),
  );
  if (!useRun((run) => run.branches.length > 1)) return null;
  const trigger = (
    <>
      <GitBranch size={16} aria-hidden />
      <span className={styles.branch}>{name}</span>
    </>
  );
  return (
    <DropMenu look="quiet" label={`${t('topbar.branch')}: ${name}`} trigger={trigger}>
      <BranchItems />
    </DropMenu>
  );
}

export function BranchItems() {
  const session = useSession();
  const t = useT();
  const current = useRun((run) => run.transport.branch);
  const setup = useRun((run) => run.setup);
  const branches = useRun((run) => run.branches);
  return (
    <>
      <DropHead>{t('topbar.branchWhy')}</DropHead>
      {branches.map(({ id, forkedAtUs, inputs }) => (
        <DropItem
          key={id}
          isChosen={id === current}
          leadsTo="main"
          onSelect={() => switchBranch(session, id)}
          note={t('topbar.branchFrom', { at: formatClock(forkedAtUs), count: inputs.length })}
        >
          {nameOf(t, id)}
        </DropItem>
      ))}
      {setup !== null &&
        behaviourOf(setup).canVarySetup &&
        branches
          .filter(({ id }) => id !== current)
          .map(({ id, inputs }) => (
            <DropItem
              key={id}
              onSelect={() =>
                openPair([
                  { setup, inputs },
                  { setup, inputs: session.inputs },
                ])
              }
            >
              {t('topbar.compareBranch', { name: nameOf(t, id) })}
            </DropItem>
          ))}
    </>
  );
}
