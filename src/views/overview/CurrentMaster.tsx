import { syncedReplicaOf, isMasterUp, isOut } from '../../analysis/headline/headlineNodes.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { typeAt } from '../../store/console/submitConsoleLine.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { useNodeFacts, type NodeFacts } from '../../store/nodeFacts.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { Chart } from '../chart/Chart.tsx';
import styles from './CurrentMaster.module.css';
import { RoleCards, type RoleCard } from './RoleCards.tsx';

const PROMOTE = 'REPLICAOF NO ONE';
const CARDS_MAX = 4;

/**
 * For standalone replication, shows the current master and how to promote a replica, because there
 * is no automatic failover.
 */
export function CurrentMaster() {
  const [t, nameOf] = [useT(), useNameOf()];
  const nodes = useNodeFacts();
  const canAdvise = useWithheld() === 'nothing';
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  const hasMaster = (shard: number | undefined): boolean =>
    nodes.some((one, node) => isMasterUp(one) && cards[node]?.shard === shard);
  const failed = nodes.findIndex((one, node) => one.isMaster && !hasMaster(cards[node]?.shard));
  const successor = failed < 0 ? -1 : syncedReplicaOf(nodes, failed);
  const urgency = (node: number): number =>
    node === failed ? 3 : node === successor ? 2 : Number(nodes[node]?.isMaster);
  const shown = [...nodes.keys()]
    .toSorted((a, b) => urgency(b) - urgency(a))
    .slice(0, CARDS_MAX)
    .toSorted((a, b) => a - b);
  return (
    <Chart
      testId="slot-ownership"
      title={t('overview.roles')}
      note={canAdvise && t('overview.noAutomaticFailover')}
      isAlarming={failed >= 0}
    >
      <RoleCards cards={shown.map((node) => cardOf(t, node, nodes[node] as NodeFacts, nameOf))} />
      {canAdvise && (
        <p className={styles.promote}>
          {successor < 0 ? (
            t('overview.howToPromote', { command: PROMOTE })
          ) : (
            <Button onClick={() => void typeAt(successor, PROMOTE)}>
              {t('overview.promote', { name: nameOf(successor), command: PROMOTE })}
            </Button>
          )}
        </p>
      )}
    </Chart>
  );
}

function cardOf(t: T, node: number, facts: NodeFacts, nameOf: (node: number) => string): RoleCard {
  const { isMaster, master, state } = facts;
  const card = { title: '', node, name: nameOf(node) };
  if (isOut(state)) return { ...card, look: 'down', caption: t('overview.roleDown') };
  if (isMaster) return { ...card, look: 'master', caption: t('stage.master') };
  return { ...card, look: 'replica', caption: t('stage.replicaOf', { name: nameOf(master) }) };
}
