import type { Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { freePlaceAlongside, freePlaceNear, freePlaceOn } from '../../../charts/cards/route.ts';
import type { Router } from '../../../charts/cards/Router.ts';
import type { CardLink } from './CardsModel.ts';
import { wordingsOf } from './Phrase.ts';
import type { Fit } from './useFit.ts';

const LABEL = { padding: 1.2, height: 1.5 };
const CHECK_WIDTH = 1;

interface Label {
  readonly link: CardLink;
  readonly text: string;
  readonly box: Box;
}

export function labelSizeOf(text: string, { measure }: Fit): Pick<Box, 'width' | 'height'> {
  return { width: measure(text, true) + LABEL.padding, height: LABEL.height };
}

/** Gives each label its longest wording that has room on its arrow. */
export function placeLabels(
  links: readonly CardLink[],
  layout: CardsLayout,
  router: Router,
  fit: Fit,
): Label[] {
  const labels: Label[] = [];
  for (const link of links)
    for (const text of link.label ? wordingsOf(fit.t, link.label) : []) {
      const { width, height } = labelSizeOf(text, fit);
      const size = { width: width + (link.kind === 'vote' ? CHECK_WIDTH : 0), height };
      const taken = [...router.obstacles, ...labels.map((label) => label.box)];
      const route = router.route(link.from, link.to);
      if (route === null) break;
      const box =
        freePlaceOn(route, link.kind === 'vote' ? 0.4 : 0.5, size, taken, layout) ??
        freePlaceAlongside(route, 0, size, taken, layout) ??
        freePlaceNear(route, size, taken, layout);
      if (box === null) continue;
      labels.push({ link, text, box });
      break;
    }
  return labels;
}
