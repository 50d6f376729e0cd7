/** The items of the fault menus. They are rendered only while their menu is open. */
import { ArrowUpDown } from 'lucide-react';
import { byShard } from '../../../charts/byShard.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { FaultAction } from '../../../../model/protocol/faults/faults.table.ts';
import { giveTogether } from '../../../store/actions.ts';
import { useBehaviour } from '../../../store/behaviourOf.ts';
import {
  offersUpgrade,
  decideFault,
  FAULT_ACTION_SPECS,
  affectsAllNodes,
} from '../../../store/faultActions.ts';
import { isolateWithClient } from '../../../store/isolateWithClient.ts';
import { openDialog, setDrawingPartition, showCentreTab } from '../../../store/layout.ts';
import { menuFaults } from '../../../store/menuFaults.ts';
import { roleOf, useNodeFacts } from '../../../store/nodeFacts.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { isClusterRun } from '../../../store/run.ts';
import { faultContext, planFault, runFault } from '../../../store/runFault.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { DropHead, DropItem, DropRule, DropSub } from '../../../ui/DropMenu.tsx';
import { describeEffect } from '../../shared/labels/describeEffect.ts';
import { FAULT_ICONS } from './faultIcons.tsx';
import { chooseMasterToFail } from '../../../../analysis/runs/headline/suggestions.ts';
import { IsolateItem } from './IsolateItem.tsx';
import { LazySiteItems } from './SiteMenu.tsx';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Maximum number of nodes that a fault menu lists. To target another node, the user selects it in
 * the topology.
 */
const LISTED_MAX = 9;
const LISTED_OF_MANY = 4;
const ICON_STYLE = { verticalAlign: -2, marginRight: 8 };
const IsolateIcon = FAULT_ICONS[FAULT_ACTION_SPECS.isolate.icon];
export const OWN_MENUS: ReadonlySet<FaultAction> = new Set(['kill', 'isolate']);

/** Menu items to kill the selected nodes or another running node. */
export function KillItems() {
  const session = useSession();
  const t = useT();
  const facts = useNodeFacts();
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const group = useSelection((selection) => selection.group);
  const context = faultContext(session);
  const alive = byShard(cards)
    .map(({ index }) => index)
    .filter((node) => decideFault('kill', { ...context, group: [node] }).canAct);
  const isMany = alive.length > LISTED_MAX;
  const masters = alive.filter((node) => facts[node]?.isMaster).slice(0, LISTED_OF_MANY);
  const selected = group.length === 1 ? alive.filter((node) => group.includes(node)) : [];
  const listed = isMany ? [...new Set([...selected, ...masters])] : alive;
  return (
    <>
      {(group.length > 1 || listed.length === 0) && (
        <FaultItem
          action="kill"
          title={t('faults.killNamed', { name: describeNodes(session, t, group) })}
        />
      )}
      {listed.map((node) => (
        <DropItem
          key={node}
          leadsTo="main"
          note={t(`stage.${roleOf(facts[node] ?? null)}`)}
          {...(selected.includes(node) && { keys: FAULT_ACTION_SPECS.kill.keys })}
          onSelect={() => {
            selectNode(session, node);
            void runFault(session, 'kill', [node]);
          }}
        >
          {t('faults.killNamed', { name: nameOf(session, node) })}
        </DropItem>
      ))}
      {isMany && <DropHead>{t('faults.selectOthers')}</DropHead>}
    </>
  );
}

/** Menu items for the ways to create a partition. */
export function PartitionItems() {
  const session = useSession();
  const t = useT();
  const selected = useSelection((selection) => selection.group);
  const nodes = useNodeFacts();
  const isCluster = useRun(isClusterRun);
  const sides = useRun(({ summary }) => summary?.reachability.sides);
  const hasSites = useRun((run) => run.setup?.network.sites !== undefined);
  const master = chooseMasterToFail({ nodes, isCluster, selected: null });
  const isAlone = sides?.some((side) => side.length === 1 && side[0] === master);
  const group = selected.length > 0 || master < 0 || isAlone ? selected : [master];
  const draw = (): void => {
    showCentreTab(session, 'overview');
    setDrawingPartition(true);
  };
  return (
    <>
      {hasSites && <LazySiteItems menu="partition" />}
      <IsolateItem
        nodes={group}
        keys={group === selected ? FAULT_ACTION_SPECS.isolate.keys : undefined}
      >
        <IsolateIcon size={14} aria-hidden style={ICON_STYLE} />
        {t('faults.isolateNamed', { name: describeNodes(session, t, group) })}
      </IsolateItem>
      <BothSidesItem group={group} />
      <DropItem keys="D" leadsTo="main" onSelect={draw}>
        {t('faults.wall')}
      </DropItem>
      <DropItem onSelect={() => openDialog('partition')}>{t('faults.partition')}</DropItem>
      {planFault(session, 'heal').canAct && <DropRule />}
      {planFault(session, 'heal').canAct && (
        <FaultItem action="heal" title={t('headline.offerHeal')} />
      )}
    </>
  );
}

function BothSidesItem({ group }: { readonly group: readonly number[] }) {
  const session = useSession();
  const t = useT();
  const plan = planFault(session, 'isolate', group);
  const summary = useRun((run) => run.summary);
  const inputs =
    plan.canAct && summary
      ? isolateWithClient(plan.inputs, presentWorkload(session), summary)
      : null;
  // A challenge counts its actions, and the clients of a lab or of the bridge cannot be divided.
  const isOwnRun = useRun(({ isLive }) => !isLive) && faultContext(session).allows === undefined;
  const { hasTrafficSwitch } = useBehaviour();
  if (inputs === null || !isOwnRun || hasTrafficSwitch) return null;
  return (
    <DropItem leadsTo="main" onSelect={() => void giveTogether(session, inputs)}>
      <IsolateIcon size={14} aria-hidden style={ICON_STYLE} />
      {t('faults.isolateWithClient', { name: describeNodes(session, t, group) })}
    </DropItem>
  );
}

/**
 * Items of the *More faults* menu: the faults on the selected nodes that have no menu of their own,
 * the power of whole sites, rollouts and upgrades.
 */
export function MoreItems() {
  const session = useSession();
  const t = useT();
  const group = useSelection((selection) => selection.group);
  const hasSites = useRun((run) => run.setup?.network.sites !== undefined);
  useNodeFacts();
  const context = faultContext(session);
  const { common, rare, rollout } = menuFaults(context);
  const item = (action: FaultAction) => (
    <FaultItem key={action} action={action} title={t(`fault.name_${action}`)} />
  );
  return (
    <>
      {rollout.map(item)}
      {offersUpgrade(context) && (
        <>
          <DropItem onSelect={() => openDialog('upgrade')}>
            <ArrowUpDown size={14} aria-hidden style={ICON_STYLE} />
            {t('faults.upgrade')}…
          </DropItem>
          <DropRule />
        </>
      )}
      {hasSites && <LazySiteItems menu="more" />}
      <DropHead>{t('faults.on', { name: describeNodes(session, t, group) })}</DropHead>
      {common.filter((action) => !OWN_MENUS.has(action)).map(item)}
      {rare.length > 0 && <DropSub title={t('faults.rare')}>{rare.map(item)}</DropSub>}
    </>
  );
}

function describeNodes(session: RunSession, t: T, group: readonly number[]): string {
  const [only] = group;
  if (only === undefined) return t('faults.selection');
  return group.length === 1 ? nameOf(session, only) : t('stage.manyNodes', { count: group.length });
}

interface FaultItemProps {
  readonly action: FaultAction;
  readonly title: string;
}

function FaultItem({ action, title }: FaultItemProps) {
  const session = useSession();
  const t = useT();
  const group = useSelection((selection) => selection.group);
  const plan = planFault(session, action, group);
  const Icon = FAULT_ICONS[FAULT_ACTION_SPECS[action].icon];
  return (
    <DropItem
      keys={FAULT_ACTION_SPECS[action].keys}
      leadsTo="main"
      {...(affectsAllNodes(action, faultContext(session)) && { note: t('faults.allNodes') })}
      whyNot={plan.canAct ? null : t(`notices.whyNot_${plan.whyNot}`)}
      onSelect={() => void runFault(session, action, group)}
    >
      <span title={plan.canAct ? describeEffect(session, t, action, group) : undefined}>
        <Icon size={14} aria-hidden style={ICON_STYLE} />
        {title}
      </span>
    </DropItem>
  );
}
