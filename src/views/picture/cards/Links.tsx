import { useMemo } from 'react';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { Router } from '../../../charts/cards/Router.ts';
import { Arrows } from './Arrows.tsx';
import type { CardsModel } from './CardsModel.ts';
import { Dots } from './Dots.tsx';
import { Messages } from './messages/Messages.tsx';
import styles from './Picture.module.css';
import type { PictureSource } from './PictureSource.ts';

interface LinksProps {
  readonly source: PictureSource;
  readonly model: CardsModel;
  readonly layout: CardsLayout;
  readonly isMain: boolean;
  /** Changes whenever a card moves. The links then wait until it has arrived. */
  readonly motionKey: string;
}

/** The arrows between the cards, and the messages that travel along them. */
export function Links({ source, model, layout, isMain, motionKey }: LinksProps) {
  const router = useRouter(layout, model);
  return (
    <div key={motionKey} className={styles.links} data-links>
      <Arrows {...{ layout, router, model }} isInteractive={source.isInteractive} />
      <Dots {...{ source, router }} links={model.links} fontPx={layout.fontPx} />
      <Messages {...{ source, layout, router, isMain }} links={model.links} />
    </div>
  );
}

function useRouter(layout: CardsLayout, { links }: CardsModel): Router {
  const trees = links.flatMap(({ kind, from, to }) => (kind === 'replication' ? [[to, from]] : []));
  const text = JSON.stringify(trees);
  return useMemo(
    () => new Router(layout, new Map(JSON.parse(text) as [number, number][])),
    [layout, text],
  );
}
