import type { ReactNode } from 'react';
import { byShard } from '../../charts/byShard.ts';
import { useT } from '../shared/language/useT.ts';
import { isSentinel, nameAt } from '../../../model/protocol/deployment.ts';
import { offers, useAllows } from '../../store/challenge/rules.ts';
import { giveInput } from '../../store/actions.ts';
import type { FaultAction } from '../../../model/protocol/faults/faults.table.ts';
import {
  offersUpgrade,
  isAllowedIn,
  LINK_ACTIONS,
  linkFault,
  FAULT_ACTION_SPECS,
  affectsAllNodes,
} from '../../store/faultActions.ts';
import { manualFailoverOf } from '../../store/headline/manualFailover.ts';
import { typeAt } from '../../store/console/submitConsoleLine.ts';
import { openDialog, openViewOf } from '../../store/layout.ts';
import { menuFaults } from '../../store/menuFaults.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { openConsole } from '../../store/console/openConsole.ts';
import { useOffersOperations } from '../../store/offersOperations.ts';
import { faultContext, planFault, runFault } from '../../store/runFault.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { isLessonOpen, lessonStore } from '../../store/lesson/lesson.ts';
import { isClusterRun } from '../../store/run.ts';
import { useSelection } from '../../store/selection.ts';
import { PointHead, PointItem, PointMenu, PointRule, PointSub } from '../../ui/PointMenu.tsx';
import { OperationItems } from './build/OperationItems.tsx';
import type { Workspace } from '../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';

/** The fault or link that was under the pointer when the context menu opened. */
export interface MenuTarget {
  /** The ID of a link fault. */
  readonly fault: number | null;
  readonly link: readonly [number, number] | null;
}

/**
 * One choice in the context menu for the other end of a link fault, whose first end is the selected
 * nodes. It may be one node or several.
 */
export interface LinkEnd {
  readonly name: string;
  readonly nodes: readonly number[];
}

interface Ends {
  /**
   * Returns the targets that the context menu offers for a link fault. Defaults to every other
   * node.
   */
  readonly endsOf?: ((group: readonly number[]) => readonly LinkEnd[]) | undefined;
}

interface PictureMenuProps extends Ends {
  readonly target: MenuTarget;
  readonly children: ReactNode;
}

/** The context menu for the node, selection, link or partition under the pointer or focus. */
export function PictureMenu({ target: { fault, link }, endsOf, children }: PictureMenuProps) {
  return (
    <PointMenu
      items={
        fault === null ? <Items link={link} endsOf={endsOf} /> : <PartitionItems fault={fault} />
      }
    >
      {children}
    </PointMenu>
  );
}

function PartitionItems({ fault }: { readonly fault: number }) {
  const session = useSession();
  const t = useT();
  if (!offers(useAllows(), 'link.heal')) return null;
  return (
    <PointItem onSelect={() => void giveInput(session, { type: 'link.heal', fault })}>
      {t('stage.healWall')}
    </PointItem>
  );
}

function Items({ link, endsOf }: Ends & { readonly link: readonly [number, number] | null }) {
  const t = useT();
  const group = useSelection((selection) => selection.group);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const [a = -1, b = -1] = link ?? [];
  return (
    <>
      {link !== null && (
        <>
          <PointHead>
            {t('stage.link', { from: cards[a]?.name ?? '', to: cards[b]?.name ?? '' })}
          </PointHead>
          <LinkItems from={[a]} to={[b]} />
        </>
      )}
      {link === null && group.length > 0 && <NodeItems group={group} endsOf={endsOf} />}
      <FaultItem action="heal" />
    </>
  );
}

function NodeItems({ group, endsOf }: Ends & { readonly group: readonly number[] }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const isCluster = useRun(isClusterRun);
  const [first = -1] = group;
  const allows = useAllows();
  const hasOperations = useOffersOperations();
  const { common, rare } = menuFaults(faultContext(session));
  const item = (action: FaultAction) => <FaultItem key={action} action={action} />;
  return (
    <>
      <PointHead>
        {group.length === 1 ? cards[first]?.name : t('stage.group', { count: group.length })}
      </PointHead>
      {group.length === 1 && hasOperations && <OperationItems node={first} />}
      {common.map(item)}
      {offersUpgrade(faultContext(session)) && (
        <PointItem onSelect={() => openDialog('upgrade')}>{t('faults.upgrade')}…</PointItem>
      )}
      {rare.length > 0 && <PointSub title={t('faults.rare')}>{rare.map(item)}</PointSub>}
      {LINK_ACTIONS.some((one) => isAllowedIn(one, { allows })) && (
        <LinksTo group={group} endsOf={endsOf} />
      )}
      {group.length === 1 && (!hasOperations || isSentinel(cards[first])) && (
        <HandOverItem node={first} />
      )}
      <PointRule />
      {group.length === 1 && (
        <PointItem leadsTo="console-input" onSelect={() => openConsole(session, first)}>
          {t('inspector.console', { name: cards[first]?.name ?? '' })}
        </PointItem>
      )}
      {group.length === 1 && isCluster && hasTabs(workspace) && (
        <PointItem onSelect={() => openViewOf(session, first)}>
          {t('inspector.lookThrough')}
        </PointItem>
      )}
    </>
  );
}

/** Types a manual failover on a Sentinel or, in lessons and challenges without operations, on a replica. */
function HandOverItem({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const summary = useRun((run) => run.summary);
  const facts = useNodeFacts();
  const allows = useAllows();
  if (summary === null) return null;
  const { nodes, sentinels } = summary;
  const change = manualFailoverOf(node, facts, { isCluster, sentinels });
  if (change === null || !offers(allows, change.line)) return null;
  const master = nameAt(nodes, change.master);
  const words = facts[node]?.isSentinel === true ? 'stage.replaceMaster' : 'stage.takeOver';
  return (
    <PointItem onSelect={() => void typeAt(session, change.node, change.line)}>
      {t(words, { master, line: change.line })}
    </PointItem>
  );
}

function FaultItem({ action }: { readonly action: FaultAction }) {
  const session = useSession();
  const t = useT();
  const plan = planFault(session, action);
  if (!isAllowedIn(action, { allows: useAllows() })) return null;
  return (
    <PointItem
      keys={FAULT_ACTION_SPECS[action].keys}
      whyNot={plan.canAct ? null : t(`notices.whyNot_${plan.whyNot}`)}
      onSelect={() => void runFault(session, action)}
    >
      {t(`fault.name_${action}`)}
      {affectsAllNodes(action, faultContext(session)) && ` (${t('faults.allNodes')})`}
    </PointItem>
  );
}

/** Menu items for faults on each individual link of the selected nodes. */
function LinksTo({ group, endsOf }: Ends & { readonly group: readonly number[] }) {
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const others =
    endsOf?.(group) ??
    byShard(cards)
      .filter((card) => !group.includes(card.index))
      .map(({ name, index }) => ({ name, nodes: [index] }));
  if (others.length === 0) return null;
  return (
    <PointSub title={t('faults.linkTo')}>
      {others.map(({ name, nodes }) => (
        <PointSub key={`${name} ${nodes[0]}`} title={name}>
          <LinkItems from={group} to={nodes} />
        </PointSub>
      ))}
    </PointSub>
  );
}

function LinkItems({
  from,
  to,
}: {
  readonly from: readonly number[];
  readonly to: readonly number[];
}) {
  const session = useSession();
  const t = useT();
  const allows = useAllows();
  return LINK_ACTIONS.filter((action) => isAllowedIn(action, { allows })).map((action) => (
    <PointItem key={action} onSelect={() => void giveInput(session, linkFault(action, from, to))}>
      {t(`fault.link_${action}`)}
    </PointItem>
  ));
}

function hasTabs(workspace: Workspace): boolean {
  return EMBEDDING === null && !isLessonOpen(lessonStore.get(workspace));
}
