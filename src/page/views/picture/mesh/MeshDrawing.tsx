import { useMemo, useState, type HTMLAttributes, type ReactNode } from 'react';
import type { Room } from '../../../charts/lanes/layoutLanes.ts';
import { ALL_LINKS_MAX } from '../../../charts/mesh/layoutMesh.ts';
import type { CapturedMessage } from '../../../../model/protocol/Capture.ts';
import type { Highlight } from '../../../../model/formats/lessons/Lesson.ts';
import { highlightedLinks } from '../../../store/lesson/highlights.ts';
import { MeterBoxes } from '../cards/marks/Meter.tsx';
import { longestOf } from '../cards/Phrase.ts';
import { styleOf } from '../cards/styleOf.ts';
import { useFit } from '../cards/useFit.ts';
import { arrangeMesh, geometryOf, shapeOf, type PlacedMeter } from './arrangeMesh.ts';
import styles from './Mesh.module.css';
import { MeshLinks } from './MeshLinks.tsx';
import { MeshMessages } from './MeshMessages.tsx';
import type { MeshModel } from './MeshModel.ts';
import { MeshNodes } from './MeshNodes.tsx';
import { MeshRegions, type RegionControls } from './MeshRegions.tsx';
import type { ShownMessage } from './showMessages.ts';

export interface MeshSelection {
  readonly node: number | null;
  readonly link: readonly [number, number] | null;
  readonly messageId: string | null;
  readonly highlights?: readonly Highlight[];
}

export interface MeshHandlers extends RegionControls {
  readonly onNode: (node: number) => void;
  readonly onLink: (ends: readonly [number, number]) => void;
  readonly onMessage: (message: CapturedMessage) => void;
}

export interface MeshDrawingProps {
  readonly model: MeshModel;
  readonly messages: readonly ShownMessage[];
  readonly room: Room;
  readonly selection?: MeshSelection | undefined;
  /** Without them, nothing can be selected. */
  readonly handlers?: MeshHandlers | undefined;
}

/** A small mesh in a large room is magnified by up to this factor, so that it looks as in a room of this size in em. */
const ZOOM = { max: 1.5, width: 66, height: 26 };

/** One moment of the mesh. It depends only on its properties, so the guide's build can render it too. */
export function MeshDrawing({
  model,
  messages,
  room,
  selection,
  handlers,
}: MeshDrawingProps): ReactNode {
  const fit = useFit();
  const { widthPx, heightPx, basePx, leastPx } = room;
  const zoom = Math.min(ZOOM.max, widthPx / basePx / ZOOM.width, heightPx / basePx / ZOOM.height);
  const fontPx = basePx * (model.nodes.length > ALL_LINKS_MAX ? 1 : Math.max(1, zoom));
  const smallEm = leastPx / basePx;
  const shape = useMemo(() => JSON.stringify(shapeOf(model)), [model]);
  const geometry = useMemo(
    () =>
      geometryOf(JSON.parse(shape), {
        width: widthPx / fontPx,
        height: heightPx / fontPx,
        smallEm,
      }),
    [shape, widthPx, heightPx, fontPx, smallEm],
  );
  const { node = null, link = null, messageId = null, highlights } = selection ?? {};
  const selected = useMemo(
    () => (link ?? (node === null ? [] : [node])).filter((one) => geometry.placeOf(one) >= 0),
    [node, link, geometry],
  );
  const arranged = useMemo(
    () => arrangeMesh(model, geometry, selected, fit),
    [model, geometry, selected, fit],
  );
  const highlighted = useMemo(() => {
    const indexOf = (name: string): number =>
      model.nodes.find((one) => one.name === name)?.node ?? -1;
    return highlights && highlightedLinks(highlights, indexOf);
  }, [highlights, model.nodes]);
  const style = { fontSize: fontPx, width: widthPx, height: heightPx, '--small': `${smallEm}em` };
  const glide = useGlide(model);
  return (
    <div className={styles.drawing} style={style} {...glide}>
      <MeshRegions {...{ model, arranged, handlers }} />
      <MeshLinks {...{ arranged, selected, highlighted }} onSelect={handlers?.onLink} />
      <MeshNodes
        nodes={model.nodes}
        layout={geometry.layout}
        selected={node}
        highlights={highlights}
        onSelect={handlers?.onNode}
      />
      {arranged.meters.map((one) => (
        <MeshMeter key={one.meter.node} {...one} />
      ))}
      <MeshMessages
        {...{ model, arranged, selected }}
        shown={messages}
        selectedId={messageId}
        onSelect={handlers?.onMessage}
      />
    </div>
  );
}

/** The nodes glide only when the sides change, and follow a change of the room's size at once. */
function useGlide({ sides }: MeshModel): HTMLAttributes<HTMLElement> & { 'data-gliding'?: '' } {
  const key = sides.length > 1 ? sides.map(({ nodes }) => nodes.join()).join(' ') : '';
  const [settledKey, setSettledKey] = useState(key);
  if (key === settledKey) return {};
  return {
    'data-gliding': '',
    onAnimationEnd: ({ target, currentTarget }) => target === currentTarget && setSettledKey(key),
  };
}

function MeshMeter({ meter, title, boxesWidth, hasNames, box }: PlacedMeter): ReactNode {
  const { t } = useFit();
  const says = longestOf(t, meter.says);
  return (
    <p className={styles.meter} style={styleOf(box)} data-testid="meter" title={says}>
      <span className="visually-hidden">{says}</span>
      <span aria-hidden>{title}</span>
      <MeterBoxes
        {...meter}
        boxes={hasNames ? meter.boxes : meter.boxes.map(() => '')}
        width={boxesWidth}
      />
    </p>
  );
}
