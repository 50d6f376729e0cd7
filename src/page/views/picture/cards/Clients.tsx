import { CirclePause, CirclePlay, Zap } from 'lucide-react';
import { rightOf, type Box } from '../../../charts/cards/Box.ts';
import type { PlacedClient } from '../../../charts/cards/CardsLayout.ts';
import { instanceAt, instanceEnd } from '../../../charts/cards/clientEnds.ts';
import { SLOT_COUNT } from '../../../../model/base/slotCount.ts';
import { giveInput } from '../../../store/actions.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { useTrafficButton } from '../../shared/controls/useTrafficButton.ts';
import type { CardsModel } from './CardsModel.ts';
import styles from './Clients.module.css';
import { contentOf, fitClients, LAPTOP_WIDTH, laptopBoxOf, phrasesOf } from './fitClients.ts';
import { mapOf } from './clientSpans.ts';
import { MapOwner } from './MapOwner.tsx';
import { Parts } from './Parts.tsx';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { useSession } from '../../../store/session/context.ts';

/** The width and height of a card's button, in em. */
const BUTTON_SIZE = 1.8;

export interface ClientsProps {
  readonly box: PlacedClient;
  readonly model: CardsModel;
  /** Whether the clients belong to the open run, whose traffic the side panel can change. */
  readonly canOpen: boolean;
}

/** The card of all clients, of the application, or of one instance. */
export function Clients(props: ClientsProps) {
  const { box, model } = props;
  const { stem, edge, map } = box;
  const laptop = model.hasApplication ? null : laptopBoxOf(box);
  return (
    <>
      <div
        className={styles.frame}
        style={styleOf(props.box)}
        data-stem={stem ? edge : undefined}
        data-failing={isFailing(props)}
      />
      {laptop && map && (
        <MapOwner
          card={box}
          {...{ laptop, map }}
          ranges={mapOf(model, box) ?? []}
          isFailing={isFailing(props)}
        />
      )}
      {props.canOpen ? (
        <OpenClients {...props} />
      ) : (
        <div {...attributesOf(props)}>
          <Lines {...props} reserved={0} />
        </div>
      )}
      {stem && (
        <div
          className={styles.stem}
          style={styleOf(stem)}
          data-edge={edge}
          data-failing={isFailing(props)}
        />
      )}
    </>
  );
}

/** The card is a button if the page has the clients' panel. */
function OpenClients(props: ClientsProps) {
  const { box, model } = props;
  const instance = Math.max(0, instanceAt(box.end));
  const label = useFit().t(
    model.hasApplication ? 'cards.changeApplication' : 'cards.changeTraffic',
  );
  const button = useTrafficButton();
  const isPaused = model.instances[instance]?.isPaused === true;
  const isAllowed = offers(useAllows(), isPaused ? 'client.resume' : 'client.pause');
  // The first screen has no pause button.
  const isWanted = isPaused || model.hasApplication || button?.['aria-expanded'] === true;
  const canPause = isAllowed && (model.instances.length === 1 ? isWanted : box.kind === 'instance');
  const canCrash = offers(useAllows(), 'client.crash') && canPause && model.hasApplication;
  const reserved = (Number(canPause) + Number(canCrash)) * BUTTON_SIZE;
  const lines = <Lines {...props} reserved={Math.max(0, reserved - 0.4)} />;
  return (
    <>
      {button === null ? (
        <div {...attributesOf(props)}>{lines}</div>
      ) : (
        <button type="button" title={label} {...attributesOf(props)} {...button}>
          {lines}
          <span className="visually-hidden">{label}</span>
        </button>
      )}
      {canCrash && <FaultButton content={contentOf(box)} instance={instance} fault="crash" />}
      {canPause && (
        <FaultButton
          content={contentOf(box)}
          instance={instance}
          fault={isPaused ? 'resume' : 'pause'}
        />
      )}
    </>
  );
}

function isFailing({ box, model }: ClientsProps): true | undefined {
  return phrasesOf(box, model).some(({ tone }) => tone === 'failed') || undefined;
}

function attributesOf(props: ClientsProps) {
  const { box, model } = props;
  const content = contentOf(box);
  const map = box.stem === null ? box.map : null;
  const x = map && box.edge === 'right' ? rightOf(map) : box.x;
  const area = { ...box, x, width: (map && box.edge === 'left' ? map.x : rightOf(box)) - x };
  const isInstance = box.kind === 'instance';
  return {
    className: styles.clients,
    style: {
      ...styleOf(area),
      padding: `${content.y - box.y}em ${rightOf(area) - rightOf(content)}em ${content.y - box.y}em ${content.x - area.x}em`,
    },
    'data-testid': isInstance ? 'instance' : 'clients',
    'data-end': isInstance ? box.end : model.instances.length > 1 ? undefined : instanceEnd(0),
    'data-failing': isFailing(props),
  };
}

/** @param props.reserved the width that the buttons take from the first line */
function Lines({ box, model, reserved }: ClientsProps & { readonly reserved: number }) {
  const fit = useFit();
  const { width } = contentOf(box);
  const { title, isLarge, laptops, lines, hasCaption } = fitClients(box, model, reserved, fit);
  return (
    <>
      <span className={styles.title} data-large={isLarge || undefined}>
        <Parts phrases={title} width={width - reserved} />{' '}
      </span>
      {laptops > 0 && <Laptops count={laptops} />}
      {lines.map((phrase, at) => (
        <span key={at} className={styles.line}>
          <Parts phrases={[phrase]} width={width} />{' '}
        </span>
      ))}
      {hasCaption && (
        <span className={styles.caption} data-edge={box.edge} aria-hidden>
          {fit.t('cards.mapCaption', { all: String(SLOT_COUNT) })}
        </span>
      )}
    </>
  );
}

function Laptops({ count }: { readonly count: number }) {
  const width = count * LAPTOP_WIDTH;
  const path = Array.from(
    { length: count },
    (_, at) => `M${at * LAPTOP_WIDTH + 0.18} .15h.78v.58h-.78zm-.11 .82h1`,
  );
  return (
    <svg
      className={styles.laptops}
      style={{ width: `${width}em` }}
      viewBox={`0 0 ${width} 1.1`}
      aria-hidden
    >
      <path d={path.join('')} />
    </svg>
  );
}

const ICONS = { pause: CirclePause, resume: CirclePlay, crash: Zap };

interface FaultButtonProps {
  readonly content: Box;
  readonly instance: number;
  readonly fault: keyof typeof ICONS;
}

function FaultButton({ content, instance, fault }: FaultButtonProps) {
  const session = useSession();
  const label = useFit().t(`cards.${fault}Instance`, { number: instance + 1 });
  const Icon = ICONS[fault];
  return (
    <button
      type="button"
      className={styles.fault}
      style={styleOf({
        x: rightOf(content) + 0.4 - BUTTON_SIZE * (fault === 'crash' ? 2 : 1),
        y: content.y - 0.1,
        width: BUTTON_SIZE,
        height: BUTTON_SIZE,
      })}
      title={label}
      aria-label={label}
      onClick={() => void giveInput(session, { type: `client.${fault}`, instance })}
    >
      <Icon size="1em" aria-hidden />
    </button>
  );
}
