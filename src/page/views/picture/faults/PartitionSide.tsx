/**
 * Selects one side of a partition in a large cluster: whole sites, the current selection, and other
 * nodes by name.
 */
import { useState } from 'react';
import { resolveNodeList } from '../../../charts/large/findNodes.ts';
import { presentNodes } from '../../../charts/presentNodes.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { selectionStore } from '../../../store/selection.ts';
import { largeClusterNow, useLargeCluster } from '../../shared/largeCluster/largeClusterNow.ts';
import { siteOfGroup } from '../../shared/largeCluster/describeSite.ts';
import { siteName } from '../../shared/largeCluster/siteName.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';
import styles from './PartitionDialog.module.css';

const NAMES_MAX = 4;

interface Choice {
  /** Indices of the ticked items in the list. */
  readonly ticked: readonly number[];
  readonly names: string;
}

/**
 * @param onChange receives an empty set while any name is unknown, so that a typo cannot create the
 *   wrong partition
 */
export function PartitionSide({ onChange }: { readonly onChange: (side: Set<number>) => void }) {
  const session = useSession();
  const t = useT();
  const cluster = useLargeCluster();
  const [group] = useState(() => selectionStore.get(session).group);
  const [choice, setChoice] = useState<Choice>({ ticked: [0], names: '' });
  if (cluster === null) return null;
  const sites = cluster.by === 'none' ? [] : cluster.sites;
  const parts = [
    { name: t('large.theSelection', { names: describeSide(session, t, group) }), nodes: group },
    ...sites.map((site) => ({ name: siteName(t, cluster, site), nodes: site.nodes })),
  ];
  const read = ({ ticked, names }: Choice) => {
    const { nodes, unknown } = resolveNodeList(cluster.cards, names);
    return {
      unknown,
      side: new Set([...ticked.flatMap((at) => parts[at]?.nodes ?? []), ...nodes]),
    };
  };
  const choose = (next: Choice): void => {
    setChoice(next);
    const { side, unknown } = read(next);
    onChange(unknown === null ? side : new Set());
  };
  const toggle = (at: number): void => {
    const others = choice.ticked.filter((one) => one !== at);
    choose({ ...choice, ticked: choice.ticked.includes(at) ? others : [...others, at] });
  };
  const { side, unknown } = read(choice);
  return (
    <div className={styles.large}>
      {parts.map(
        ({ name, nodes }, at) =>
          nodes.length > 0 && (
            <label key={name} className={styles.node}>
              <input
                type="checkbox"
                checked={choice.ticked.includes(at)}
                onChange={() => toggle(at)}
              />
              {name}
            </label>
          ),
      )}
      <label className={styles.names}>
        {t('large.partitionNames')}
        <input
          value={choice.names}
          spellCheck={false}
          onChange={(event) => choose({ ...choice, names: event.target.value })}
        />
      </label>
      <output className={styles.names}>
        {unknown === null
          ? t('large.partitionCount', { count: side.size, all: presentNodes(cluster.cards).length })
          : t('large.partitionUnknown', { name: unknown })}
      </output>
    </div>
  );
}

/** Describes a group of nodes in a large cluster by its site, a few names or a count. */
export function describeSide(session: RunSession, t: T, group: readonly number[]): string {
  const cluster = largeClusterNow(session);
  const site = cluster && siteOfGroup(cluster, group);
  if (cluster !== null && site !== null) return siteName(t, cluster, site);
  if (group.length > NAMES_MAX) return t('headline.nodes', { count: group.length });
  return formatList(t, group.map(namesOf(session)));
}
