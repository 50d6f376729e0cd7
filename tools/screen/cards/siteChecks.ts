/** Checks the heading of a site's region against the run's setup and the masters' replies. */
import type { Deployment } from '../evidence/Deployment.ts';
import { differs, type Verdict } from '../Judgement.ts';
import type { CardClaim } from './CardClaim.ts';

interface RegionClaim extends Pick<CardClaim, 'now' | 'params'> {
  readonly members: readonly number[];
}

/** A region has the nodes of its site that are on one side of the partition. */
export function isSiteRegion({ now, members, params }: RegionClaim): Verdict {
  const side = new Set(members.slice(0, 1));
  for (const a of side)
    for (const b of now.all) if (!now.drops(a, b) || !now.drops(b, a)) side.add(b);
  const siteOf = (node: number): number =>
    (now.setup.network.sites?.ofHost[now.hostOf(node)] ?? 0) + 1;
  const own = now.all.filter((node) => side.has(node) && siteOf(node) === Number(params['number']));
  return differs(members, own, 'its list of nodes');
}

export function acceptsWrites(claimed: 'all' | 'some' | 'none' | 'no master') {
  return ({ now, members }: RegionClaim): Verdict => {
    const masters = members.filter((node) => isServingMaster(now, node));
    const { length } = masters.filter(
      (node) => !now.isStalled(node) && now.writeOwn(node) === 'OK',
    );
    const share = length === masters.length ? 'all' : length > 0 ? 'some' : 'none';
    return differs(
      claimed,
      masters.length === 0 ? 'no master' : share,
      'the masters that accept a write',
    );
  };
}

function isServingMaster(now: Deployment, node: number): boolean {
  if (!now.dataNodes.includes(node) || !now.isRunning(node) || !now.isMaster(node)) return false;
  return !now.isCluster || Boolean(now.myself(node)?.slots.length);
}
