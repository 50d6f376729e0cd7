import { memo, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { Box } from '../../../charts/cards/Box.ts';
import type { MeshLayout } from '../../../charts/mesh/layoutMesh.ts';
import type { Highlight } from '../../../../model/formats/lessons/Lesson.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { Ring } from '../cards/marks/Ring.tsx';
import { longestOf } from '../cards/Phrase.ts';
import { styleOf } from '../cards/styleOf.ts';
import { useFit } from '../cards/useFit.ts';
import { Crown, StoppedMark } from '../NodeGlyphs.tsx';
import styles from './Mesh.module.css';
import type { MeshNode } from './MeshModel.ts';
import { useSession } from '../../../store/session/context.ts';

interface MeshNodesProps {
  readonly nodes: readonly MeshNode[];
  readonly layout: MeshLayout;
  readonly selected: number | null;
  readonly highlights?: readonly Highlight[] | undefined;
  readonly onSelect: ((node: number) => void) | undefined;
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};
/** The room that a header needs beside its name and role, and that a crown or a cross takes. */
const HEADER_PADDING = 1.9;
const GLYPH_WIDTH = 1.3;

/** The nodes are one tab stop, and the arrow keys move between them. */
export const MeshNodes = memo(function MeshNodes({
  nodes,
  layout,
  selected,
  highlights,
  onSelect,
}: MeshNodesProps) {
  const { t } = useFit();
  const [focused, setFocused] = useState<number | null>(null);
  const current = Math.max(
    0,
    nodes.findIndex(({ node }) => node === (focused ?? selected)),
  );
  return (
    <ul className={styles.nodes} data-detail={layout.detail} aria-label={t('mesh.nodes')}>
      {nodes.map((one, at) => (
        <Item
          key={one.node}
          node={one}
          isTabStop={at === current}
          isSelected={one.node === selected}
          isHighlighted={highlights?.includes(one.name) ?? false}
          onFocus={setFocused}
          {...{ layout, at, onSelect }}
        />
      ))}
    </ul>
  );
});

interface ItemProps extends FaceProps, Pick<MeshNodesProps, 'onSelect'> {
  readonly isTabStop: boolean;
  readonly isSelected: boolean;
  readonly isHighlighted: boolean;
  readonly onFocus: (node: number) => void;
}

/** A ring changes with every summary, and the other nodes are then not rendered again. */
const Item = memo(function Item(props: ItemProps) {
  const session = useSession();
  const { layout, at, isTabStop, isSelected, isHighlighted, onFocus, onSelect } = props;
  const { node, name, role, fault, ring, look, shard, isPaused, isSentinel, isSubject } =
    props.node;
  const { t } = useFit();
  const phrases = [role, fault, ring?.says].flatMap((phrase) =>
    phrase ? longestOf(t, phrase) : [],
  );
  const description = [name, ...phrases].join(', ');
  return (
    <li
      className={styles.node}
      style={{ ...styleOf(layout.boxes[at] as Box), ...hueOfShard(session, shard) }}
      data-mesh-node={name}
      data-look={look}
      data-round={isSentinel || undefined}
      data-paused={isPaused || undefined}
      data-highlighted={isHighlighted || undefined}
      data-subject={isSubject}
      title={description}
    >
      <Face node={props.node} layout={layout} at={at} />
      {onSelect ? (
        <button
          type="button"
          tabIndex={isTabStop ? 0 : -1}
          aria-label={description}
          aria-pressed={isSelected}
          onFocus={() => onFocus(node)}
          onKeyDown={(event) => moveFocus(event, at)}
          onClick={() => onSelect(node)}
        />
      ) : (
        <span className="visually-hidden">{description}</span>
      )}
    </li>
  );
});

function moveFocus(event: KeyboardEvent<HTMLElement>, from: number): void {
  const step = STEPS[event.key];
  if (step === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  const buttons = event.currentTarget.closest('ul')?.querySelectorAll('button');
  buttons?.[(from + step + buttons.length) % buttons.length]?.focus();
}

interface FaceProps {
  readonly node: MeshNode;
  readonly layout: MeshLayout;
  readonly at: number;
}

function Face({ node, layout, at }: FaceProps): ReactNode {
  const { role, fault, ring, isSentinel } = node;
  const { all, measure } = useFit();
  const { detail, nameEm, names, boxes } = layout;
  const name = names[at] ?? '';
  const glyph = glyphOf(node);
  const room = (boxes[at]?.width ?? 0) - measure(name, true) * nameEm - HEADER_PADDING;
  const hasText = detail === 'header' && !isSentinel;
  const [text] = hasText
    ? all([fault ?? role], (room - (glyph ? GLYPH_WIDTH : 0)) / layout.smallEm)
    : [];
  return (
    <span className={styles.face} aria-hidden>
      {detail !== 'dot' && (
        <b style={{ fontSize: `${nameEm}em` }} data-name>
          {name}
        </b>
      )}
      {text && <small data-fault={fault ? '' : undefined}>{text}</small>}
      {glyph && <span className={styles.glyph}>{glyph}</span>}
      <span className={styles.corner}>{ring && <Ring {...ring} />}</span>
    </span>
  );
}

function glyphOf({ look, fault, isPaused }: MeshNode): ReactNode {
  if (look === 'master') return <Crown />;
  if (look !== 'stopped' || fault === null) return null;
  if (!isPaused) return <StoppedMark />;
  return (
    <svg viewBox="0 0 20 20" width="1em" height="1em">
      <circle cx="10" cy="10" r="10" fill="currentColor" />
      <path d="M7.5 6v8m5-8v8" stroke="var(--paper)" strokeWidth="2.2" />
    </svg>
  );
}
