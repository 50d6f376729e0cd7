import { freePlaceAt, pointAlong, type Route } from '../../../../charts/cards/route.ts';
import type { CardsLayout } from '../../../../charts/cards/CardsLayout.ts';
import type { Router } from '../../../../charts/cards/Router.ts';
import { nameAt } from '../../../../../model/protocol/deployment.ts';
import { PacketField, PacketKind } from '../../../../../model/protocol/Frame.ts';
import type { Scene } from '../../packets/Scene.ts';
import { say, wordingsOf, type Phrase } from '../Phrase.ts';
import { labelSizeOf } from '../placeLabels.ts';
import type { Fit } from '../useFit.ts';

interface LabelRoom {
  readonly layout: CardsLayout;
  readonly router: Router;
  readonly fit: Fit;
}

/** The phrase of a Sentinel's question about the master, of its vote request or of its vote. */
export function sentinelPhrase(
  { frame, summary }: Pick<Scene, 'frame' | 'summary'>,
  at: number,
): Phrase | null {
  const kind = frame.packets[at + PacketField.kind];
  const about = frame.packets[at + PacketField.about] ?? -1;
  if (kind === PacketKind.sentinelRequest) return say('cards.askVote');
  if (kind === PacketKind.sentinelVote) return say('cards.vote');
  const isQuestion = kind === PacketKind.request && about >= 0;
  return isQuestion
    ? say('cards.askDown', 'plain', { name: nameAt(summary.nodes, about, '') })
    : null;
}

/** The longest wording that has room all along a route's middle. It does not change while the message travels. */
export function wordingOn(
  { router, layout, fit }: LabelRoom,
  phrase: Phrase,
  route: Route,
): string {
  const texts = wordingsOf(fit.t, phrase);
  const fits = (text: string): boolean =>
    [0.3, 0.5, 0.7].every((share) =>
      freePlaceAt(pointAlong(route, share), labelSizeOf(text, fit), router.obstacles, layout),
    );
  return texts.find(fits) ?? texts.at(-1) ?? '';
}
