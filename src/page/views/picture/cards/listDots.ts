/** Chooses the dots that show the rate on each link while the run plays at real speed. */
import { lengthOf } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import { CONSOLE_END } from '../../../charts/cards/clientEnds.ts';
import { CLIENT_END, PacketKind } from '../../../../model/protocol/Frame.ts';
import { isMotionReduced } from '../../../store/settings.ts';
import { packetsOf } from '../packets/packetsOf.ts';
import type { CardLink } from './CardsModel.ts';
import { routeOf } from './chooseLinks.ts';
import { rateOf } from './readLinks.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { readPlayback, readShownRun } from './pictureState.ts';

export interface LinkDots extends Pick<CardLink, 'from' | 'to' | 'kind'> {
  readonly shard: number;
  readonly count: number;
}

/** The kinds of link that have dots, and the messages whose rate they show. Null means one dot. */
const COUNTED: Partial<Record<CardLink['kind'], number | null>> = {
  client: PacketKind.request,
  replication: PacketKind.replication,
  heartbeat: null,
  vote: null,
  report: null,
  migration: null,
};
const SPACING_EM_MIN = 4;
const DOTS_MAX = 4;

export function listDots(
  session: RunSession,
  links: readonly CardLink[],
  router: Router,
): readonly LinkDots[] {
  const { isPlaying, speed, isCovered } = readPlayback(session);
  const run = isPlaying && !isCovered && !isMotionReduced() ? readShownRun(session) : null;
  if (run === null) return [];
  const { hasSinglePackets, isSlow } = packetsOf(run, speed, isPlaying);
  if (hasSinglePackets) return [];
  return links.flatMap(({ from, to, kind, state, shard = -1 }) => {
    const counted = COUNTED[kind];
    const route = routeOf(router, { kind, from, to });
    const isIdle = state === 'broken' || state === 'connecting' || from === CONSOLE_END;
    // The packets of a slow link are drawn one by one, so dots would look like further packets.
    if (counted === undefined || route === null || isIdle || isSlow(from, to)) return [];
    const rate = counted === null ? 1 : rateOf(run.frame, Math.max(from, CLIENT_END), to, counted);
    const room = lengthOf(route) / SPACING_EM_MIN;
    const count = Math.ceil(Math.min(Math.log2(1 + rate) / 3, room, DOTS_MAX));
    return count > 0 ? [{ from, to, kind, shard, count }] : [];
  });
}
