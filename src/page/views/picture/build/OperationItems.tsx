import { useT } from '../../shared/language/useT.ts';
import { openDialog } from '../../../store/layout.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { useOffersAdding } from '../../../store/offersOperations.ts';
import { listMasters, listSources } from '../../../store/operationChoices.ts';
import { startOperation } from '../../../store/operations.ts';
import type { CommandRow } from '../../../ui/CommandBox.tsx';
import { PointHead, PointItem, PointRule, PointSub } from '../../../ui/PointMenu.tsx';
import {
  addReplicaCommand,
  canReceiveSlots,
  promoteCommand,
  removeCommand,
} from './nodeOperations.ts';
import { useDeployment } from './useDeployment.ts';
import { useSession } from '../../../store/session/context.ts';

/** The operations in the menu of the selected node. */
export function OperationItems({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const now = useDeployment();
  const canAdd = useOffersAdding();
  if (now === null) return null;
  const name = nameOf(session, node);
  const sources = listSources(now, node);
  return (
    <>
      <Item command={promoteCommand(session, t, now, node)} />
      {canAdd && listMasters(now).includes(node) && (
        <Item command={addReplicaCommand(session, t, node)} />
      )}
      {sources.length > 0 && (
        <PointSub title={t('build.replicateFrom')}>
          <PointHead>{t('build.replacesData', { name })}</PointHead>
          {sources.map((source) => (
            <PointItem
              key={source}
              onSelect={() => void startOperation(session, { kind: 'replicate', node, source })}
            >
              {nameOf(session, source)}
            </PointItem>
          ))}
        </PointSub>
      )}
      {canReceiveSlots(now, node) && (
        <PointSub title={t('build.giveSlots', { name })}>
          <PointItem onSelect={() => void startOperation(session, { kind: 'rebalance' })}>
            {t('build.equalShare')}
          </PointItem>
          <PointItem onSelect={() => openDialog('giveSlots')}>{t('build.someSlots')}</PointItem>
        </PointSub>
      )}
      <Item command={removeCommand(session, t, now, node)} />
      <PointRule />
    </>
  );
}

function Item({ command }: { readonly command: CommandRow | null }) {
  if (command === null) return null;
  return (
    <PointItem whyNot={command.whyNot ?? null} onSelect={command.run}>
      {command.name}
    </PointItem>
  );
}
