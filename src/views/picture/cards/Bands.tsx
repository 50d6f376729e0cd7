import { ChevronRight, X } from 'lucide-react';
import type { HTMLAttributes } from 'react';
import type { Box } from '../../../charts/cards/Box.ts';
import type { CardsLayout } from '../../../charts/cards/CardsLayout.ts';
import { cutsBetween } from '../../../protocol/network/Reachability.ts';
import { giveTogether } from '../../../store/actions.ts';
import { runStore } from '../../../store/run.ts';
import { SEPARATOR_WIDTH } from './arrangeCards.ts';
import type { Band, CardsModel } from './CardsModel.ts';
import { formatList } from '../../../i18n/translate.ts';
import { longestOf, type Phrase } from './Phrase.ts';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { useTrafficButton } from '../../shared/controls/useTrafficButton.ts';

interface BandsProps {
  readonly layout: CardsLayout;
  readonly bands: readonly Band[];
  readonly names: readonly string[];
  readonly canHeal: boolean;
}

/** The sides of a network partition with the lines between them, or the sites. */
export function Bands({ layout, bands, names, canHeal }: BandsProps) {
  const { t } = useFit();
  return (
    <>
      {layout.bands.map(({ heading, ...box }, at) => (
        <div key={at} data-testid="band">
          <div className={styles.band} style={styleOf(box)} />
          <p
            className={styles.heading}
            style={styleOf(heading)}
            title={bands[at]?.view ? longestOf(t, bands[at].view) : undefined}
          >
            <Parts phrases={bands[at]?.heading ?? []} width={heading.width} />
            <span className="visually-hidden">
              : {formatList(t, bands[at]?.nodes.map((node) => names[node] ?? '') ?? [])}
            </span>
          </p>
        </div>
      ))}
      {layout.dividers.map(({ label, ...line }, at) => (
        <div key={at}>
          <div
            className={styles.divider}
            style={styleOf(line)}
            data-upright={line.width === 0 || undefined}
          />
          {label === null ? null : canHeal ? (
            <button
              type="button"
              className={styles.partition}
              style={styleOf(label)}
              aria-label={t('cards.healPartition')}
              title={t('cards.healPartition')}
              onClick={() => heal(bands)}
            >
              {t('cards.partition')}
              <X size="1em" aria-hidden />
            </button>
          ) : (
            <p className={styles.partition} style={styleOf(label)}>
              {t('cards.partition')}
            </p>
          )}
        </div>
      ))}
    </>
  );
}

function heal(sides: readonly Band[]): void {
  const { summary } = runStore.getState();
  if (summary === null) return;
  const faults = cutsBetween(
    summary.reachability,
    sides.map(({ nodes }) => nodes),
  );
  void giveTogether(faults.map((fault) => ({ type: 'link.heal', fault })));
}

export interface ClientsProps {
  readonly box: Box;
  readonly model: CardsModel;
  /** Whether the clients belong to the open run, whose traffic the side panel can change. */
  readonly canOpen: boolean;
}

/** All clients together. Above the cards they have one line, and beside them two. */
export function Clients({ box, model: { clients: phrases }, canOpen }: ClientsProps) {
  const isTall = box.height > 3;
  const Frame = canOpen ? ClientsButton : 'div';
  return (
    <Frame
      className={styles.clients}
      style={styleOf(box)}
      data-testid="clients"
      data-tall={isTall || undefined}
    >
      {(isTall ? phrases.map((one) => [one]) : [phrases]).map((line, at) => (
        <span key={at}>
          <Parts phrases={line} width={box.width - (canOpen && !isTall ? 1.8 : 1.2)} />
        </span>
      ))}
    </Frame>
  );
}

/** The clients are a button if the page has their panel. */
function ClientsButton({ children, ...frame }: HTMLAttributes<HTMLElement>) {
  const label = useFit().t('cards.changeTraffic');
  const button = useTrafficButton();
  if (button === null) return <div {...frame}>{children}</div>;
  return (
    <button type="button" title={label} {...frame} {...button}>
      {children}
      <ChevronRight size="1em" aria-label={label} />
    </button>
  );
}

/** Phrases in one line, with a dot between them. */
function Parts({
  phrases,
  width,
}: {
  readonly phrases: readonly Phrase[];
  readonly width: number;
}) {
  return useFit()
    .all(phrases, width, SEPARATOR_WIDTH)
    .map(
      (text, at) =>
        text !== '' && (
          <span key={at} data-tone={phrases[at]?.tone}>
            {at > 0 && <span data-tone="quiet"> · </span>}
            {text}
          </span>
        ),
    );
}
