import { Pause } from 'lucide-react';
import { memo, type CSSProperties, type MouseEvent } from 'react';
import type { PlacedCard } from '../../../charts/cards/CardsLayout.ts';
import type { Point } from '../../../charts/hitTest.ts';
import { useT } from '../../shared/language/useT.ts';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { sentinelStateOf } from '../../../store/headline/sentinelState.ts';
import { useIsHighlighted } from '../../../store/lesson/highlights.ts';
import { useFactsOf } from '../../../store/nodeFacts.ts';
import { hoverNode, selectNode, useSelection } from '../../../store/selection.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { describeNode } from '../describeNode.ts';
import { selectClicked } from '../gestures.ts';
import { CardLines } from './CardLines.tsx';
import type { Card } from './CardsModel.ts';
import { fitCard, paddingOf, type FittedCard } from './fitCard.ts';
import type { MeterModel } from './marks/MarkModels.ts';
import { Meter } from './marks/Meter.tsx';
import { Crown, StoppedMark } from '../NodeGlyphs.tsx';
import styles from './NodeCard.module.css';
import { longestOf, type Phrase } from './Phrase.ts';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';
import { Ring } from './marks/Ring.tsx';
import { SquareIcon } from './marks/Squares.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

const CardActions = lazyComponent(() =>
  import('./CardActions.tsx').then((part) => part.CardActions),
);

const CutMarks = lazyComponent(() => import('./CutMarks.tsx').then((part) => part.CutMarks));

interface NodeCardProps {
  readonly card: Card;
  readonly place: PlacedCard | undefined;
  readonly machine: Phrase | null;
  /** How far the user has dragged the card. */
  readonly offset: Point | null;
  /** The kinds of the node's piles that have a caption, which the card need not repeat. */
  readonly captioned: string;
  /** The node's meter, if it stands below the card. */
  readonly meter: MeterModel | undefined;
  readonly isStaged: boolean;
  readonly isInteractive: boolean;
  /** Whether the card belongs to the keyboard's list of nodes. */
  readonly isMain: boolean;
}

/** One node: its name, role and data, with its timer at one corner and its badges at the bottom. */
export const NodeCard = memo(function NodeCard(props: NodeCardProps) {
  const session = useSession();
  const { place, machine, offset, captioned, meter, isStaged, isInteractive, isMain } = props;
  const card = withoutCaptioned(props.card, captioned);
  const { node } = card;
  const fit = useFit();
  const isSelected = useSelection(({ group }) => isInteractive && group.includes(node));
  const isOnly = useSelection(({ group }) => isSelected && group.length === 1);
  const isHovered = useSelection((selection) => isInteractive && selection.hoverNode === node);
  const isHighlighted = useIsHighlighted(card.name) && isInteractive;
  if (place === undefined) return null;
  const fitted = fitCard(card, place, { machine, isStaged, hasMeter: meter !== undefined }, fit);
  const padding = paddingOf(place.width);
  const moved = { ...place, x: place.x + (offset?.x ?? 0), y: place.y + (offset?.y ?? 0) };
  const isPaused = card.badges.some(({ key }) => key === 'cards.paused');
  // A mark can fill the middle of a thin card, where a click must select the node.
  const tags = <Tags {...{ card, fitted }} isInteractive={isInteractive && place.tags !== null} />;
  return (
    <li
      className={styles.card}
      style={
        {
          ...styleOf(moved),
          ...hueOfShard(session, card.shard),
          '--padding': `${padding}em`,
        } as CSSProperties
      }
      data-testid="node-card"
      data-card={node}
      data-look={card.look}
      data-shape={place.lane < 0 ? 'round' : place.lines === 0 ? 'thin' : undefined}
      data-paused={isPaused || undefined}
      data-replaced={card.role.key === 'cards.role_oldMaster' || undefined}
      data-candidate={(meter?.kind === 'votes' && card.look !== 'master') || undefined}
      data-selected={isSelected || undefined}
      data-highlighted={isHighlighted || undefined}
      data-subject={card.isSubject}
      data-hovered={isHovered || undefined}
      data-dragged={offset !== null || undefined}
      onPointerEnter={({ pointerType }) =>
        isInteractive && pointerType !== 'touch' && hoverNode(session, node)
      }
      onPointerLeave={() => isInteractive && hoverNode(session, null)}
    >
      {isInteractive && <SelectButton {...{ node, isSelected, isMain }} />}
      <div className={styles.face}>
        <p className={styles.header}>
          <Title {...fitted} />
          {place.tags === null && tags}
          <Glyph look={card.look} isPaused={isPaused} />
        </p>
        {place.lines === 0 && <CpuLine lines={card.lines} />}
        {place.lines > 0 && (
          <CardLines card={card} lines={fitted.lines} width={place.width - 2 * padding} />
        )}
      </div>
      {card.ring && <Timer ring={card.ring} />}
      {place.tags && (
        <div
          className={styles.tags}
          data-tags
          style={styleOf({ ...place.tags, x: place.tags.x - place.x, y: place.tags.y - place.y })}
        >
          {meter && <Meter meter={meter} width={place.tags.width} isOnCard />}
          {tags}
        </div>
      )}
      {(isOnly || isHovered) && offset === null && <CardActions card={card} place={place} />}
    </li>
  );
});

function withoutCaptioned(card: Card, captioned: string): Card {
  const piles = captioned.split(',');
  const lines = card.lines.filter(({ kind }) => !piles.includes(kind === 'lag' ? 'lacking' : kind));
  return { ...card, lines };
}

function Title({ name, nameScale, status, role }: FittedCard) {
  return (
    <>
      <b className={styles.name} style={{ fontSize: `${nameScale}em` }} data-name>
        {name}
      </b>{' '}
      {status && <span className={styles.status}>{status} </span>}
      <span className={styles.role}>{role}</span>{' '}
    </>
  );
}

/** A thin card has no room for a gauge, so its bottom edge shows the CPU time in use. */
function CpuLine({ lines }: Pick<Card, 'lines'>) {
  const [share] = lines.flatMap((line) => (line.kind === 'cpu' ? line.shares : []));
  return share !== undefined && <i className={styles.cpu} style={{ width: `${100 * share}%` }} />;
}

function Glyph({ look, isPaused }: Pick<Card, 'look'> & { readonly isPaused: boolean }) {
  if (look === 'master') return <Crown className={styles.glyph} />;
  if (look !== 'stopped') return null;
  return isPaused ? (
    <Pause className={styles.glyph} fill="currentColor" aria-hidden />
  ) : (
    <StoppedMark className={styles.glyph} />
  );
}

function Timer({ ring }: { readonly ring: NonNullable<Card['ring']> }) {
  const says = longestOf(useT(), ring.says);
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an img cannot contain a drawing
    <span className={styles.timer} role="img" aria-label={says} title={says} data-part>
      <Ring {...ring} />
    </span>
  );
}

interface TagsProps extends Pick<NodeCardProps, 'card' | 'isInteractive'> {
  readonly fitted: FittedCard;
}

function Tags({ card, fitted: { cuts, badges, icon }, isInteractive }: TagsProps) {
  return (
    <>
      {cuts.length > 0 && <CutMarks {...{ card, cuts, isInteractive }} />}
      {badges.map(({ text, whole, tone, isLag }, at) => (
        <span
          key={at}
          className={styles.badge}
          title={whole}
          data-tone={tone}
          data-testid={isLag ? 'replication-lag' : undefined}
        >
          {' '}
          {text}
        </span>
      ))}
      {icon && <SquareIcon kind={icon} />}
    </>
  );
}

interface SelectButtonProps {
  readonly node: number;
  readonly isSelected: boolean;
  readonly isMain: boolean;
}

/** Covers the card. The nodes are one tab stop, and the arrow keys move between them. */
function SelectButton({ node, isSelected, isMain }: SelectButtonProps) {
  const session = useSession();
  const t = useT();
  const nodes = useRun((run) => run.summary?.nodes) ?? [];
  const facts = useFactsOf(node);
  const first = nodes.findIndex((one) => !isRemoved(one));
  const isCurrent = useSelection((selection) => (selection.node ?? first) === node);
  // A Sentinel's description includes its view of its master.
  useRun((run) => sentinelStateOf(run, node)?.verdict);
  return (
    <button
      type="button"
      className={styles.select}
      data-node={isMain ? node : undefined}
      tabIndex={isCurrent || !isMain ? 0 : -1}
      aria-pressed={isSelected}
      onFocus={({ currentTarget }) => {
        if (!isSelected && currentTarget.matches(':focus-visible')) selectNode(session, node);
      }}
      onClick={({ shiftKey }: MouseEvent) => selectClicked(session, node, shiftKey)}
    >
      <span className="visually-hidden">{describeNode(session, t, node, facts, nodes)}</span>
    </button>
  );
}
