import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { layoutWithSentinels } from '../../../charts/ring/sentinelLayout.ts';
import { useT } from '../../../i18n/useT.ts';
import { useSize } from '../../../ui/useSize.ts';
import { describeNode } from '../../picture/describeNode.ts';
import { parseShape, shapeOf } from '../../picture/ring/RingView.tsx';
import styles from './Compare.module.css';
import { paintSide } from './paintSide.ts';
import type { Side } from './readSide.ts';
import { isRemoved } from '../../../protocol/deployment.ts';

/** The ring drawing of a compared run that has too many nodes for cards. */
export function SideRing({ side }: { readonly side: Side }) {
  const t = useT();
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(box);
  const moment = useStore(side.host.moment);
  const shape = moment === null ? '' : shapeOf(moment);
  const layout = useMemo(
    () => layoutWithSentinels(...parseShape(shape), width, height),
    [shape, width, height],
  );
  useEffect(
    () =>
      canvas.current && layout.width > 0 ? paintSide(canvas.current, layout, side, t) : undefined,
    [layout, side, t],
  );
  return (
    <div ref={box} className={styles.ring}>
      <canvas ref={canvas} aria-hidden style={{ width, height }} />
      <ul className="visually-hidden">
        {moment?.nodes.map((facts, node) => (
          <li key={node} hidden={isRemoved(moment.summary.nodes[node])}>
            {describeNode(t, node, facts, moment.summary.nodes, { ...moment, setup: side.setup })}
          </li>
        ))}
      </ul>
    </div>
  );
}
