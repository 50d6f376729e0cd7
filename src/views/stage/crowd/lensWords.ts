/**
 * The text of the shard detail view: a headline about the shard's status, followed by the reason or
 * the fix.
 */
import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import { shardOfNode } from '../../../charts/crowd/lensLayout.ts';
import type { ClusterStatus } from '../../../charts/crowd/ClusterStatus.ts';
import type { T } from '../../../i18n/useT.ts';
import { nameAt } from '../../../protocol/deployment.ts';
import { siteOfGroup } from '../../crowd/describeSite.ts';
import { siteName } from '../../crowd/siteName.ts';

export interface Verdict {
  readonly head: string;
  readonly why: string;
  readonly isRed: boolean;
}

export function describeShard(
  t: T,
  crowd: LargeCluster,
  standing: ClusterStatus,
  node: number,
): Verdict {
  const shard = shardOfNode(crowd, standing, node);
  if (shard === null)
    return { head: nameAt(crowd.cards, node), why: t('crowd.lens_noShard'), isRed: false };
  const { master, reason, replicas, slots } = shard;
  const site = crowd.sites[crowd.siteOf[master] ?? 0];
  const facts = [
    crowd.isCluster ? t('stage.slots', { count: slots }) : '',
    t('crowd.copies', { count: replicas.length }),
    crowd.by === 'none' || site === undefined ? '' : siteName(t, crowd, site),
  ];
  const votes = { have: standing.voters, need: standing.votersNeeded };
  return {
    head: t(`crowd.lens_${shard.standing}`, { name: nameAt(crowd.cards, master) }),
    why:
      reason === null
        ? facts.filter(Boolean).join(' · ')
        : [t(`crowd.why_${reason}`, votes), facts[0]].filter(Boolean).join(' · '),
    isRed: reason !== null,
  };
}

export function sayGroup(t: T, crowd: LargeCluster, group: readonly number[]): Verdict {
  const site = siteOfGroup(crowd, group);
  const count = t('stage.group', { count: group.length });
  const head = site === null ? count : `${siteName(t, crowd, site)} · ${count}`;
  return { head, why: t('crowd.lens_group'), isRed: false };
}
