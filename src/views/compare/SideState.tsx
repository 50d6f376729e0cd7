import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { faultKindIn, isBreaking } from '../../analysis/headline/faultKindIn.ts';
import { chooseHeadline } from '../../analysis/headline/headline.ts';
import { forPresentation, TEXT_SCALES } from '../../charts/stage/forPresentation.ts';
import { layoutWithSentinels } from '../../charts/stage/sentinelLayout.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { hasSlots } from '../../protocol/deployment.ts';
import type { SideMoment } from '../../store/compare/SideHost.ts';
import { useLayout } from '../../store/layout.ts';
import { useSize, useWidthEm } from '../../ui/useSize.ts';
import { segmentsOf } from '../overview/readOwnership.ts';
import { SlotBar } from '../overview/SlotBar.tsx';
import { describeNode } from '../stage/describeNode.ts';
import { parseShape, shapeOf } from '../stage/StageView.tsx';
import { castOf, formatHeadline } from '../../sentences/headline/headlineWords.ts';
import styles from './Compare.module.css';
import { paintSide } from './paintSide.ts';
import type { Side } from './readSide.ts';

/** Topologies with more nodes than these need more height for their labels. */
const SMALL_NODES = 6;
const MEDIUM_NODES = 12;

/** The Overview's status headline, topology and slot ownership for one run at the playhead. */
export function SideState({ side }: { readonly side: Side }) {
  const t = useT();
  const moment = useStore(side.host.moment);
  if (moment === null) return null;
  const { summary, nodes } = moment;
  return (
    <>
      <p className={styles.status}>{statusOf(t, side, moment)}</p>
      <div className={styles.picture}>
        <SideTopology side={side} shape={shapeOf(moment)} />
        <ul className="visually-hidden">
          {nodes.map((facts, node) => (
            <li key={node}>
              {describeNode(t, node, facts, summary.nodes, { setup: side.setup, summary })}
            </li>
          ))}
        </ul>
        {hasSlots(side.setup) && <Slots summary={summary} nodes={nodes} />}
      </div>
    </>
  );
}

function statusOf(t: T, { setup, inputs }: Side, { summary, nodes }: SideMoment): string {
  const faults = inputs.flatMap(({ atUs, input }) =>
    atUs <= summary.nowUs && isBreaking(input) ? input.type : [],
  );
  const headline = chooseHeadline({
    summary,
    nodes,
    selected: null,
    isCluster: hasSlots(setup),
    isScripted: true,
    formation: null,
    ...faultKindIn(faults, summary),
  });
  const isUneventful =
    headline.code === null && !headline.rollout && headline.restarts.length === 0;
  return isUneventful ? '' : formatHeadline(headline, castOf(summary, nodes), t);
}

function SideTopology({ side, shape }: { readonly side: Side; readonly shape: string }) {
  const t = useT();
  const box = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(box);
  const isPresenting = useLayout((state) => state.isPresenting);
  const nodeCount = side.summary.nodes.length;
  const layout = useMemo(() => {
    const typical = layoutWithSentinels(...parseShape(shape), width, height);
    return isPresenting ? forPresentation(typical, TEXT_SCALES.lesson) : typical;
  }, [shape, width, height, isPresenting]);
  useEffect(
    () =>
      canvas.current && layout.width > 0 ? paintSide(canvas.current, layout, side, t) : undefined,
    [layout, side, t],
  );
  return (
    <div
      ref={box}
      className={styles.topology}
      data-size={
        nodeCount > MEDIUM_NODES
          ? 'large'
          : nodeCount > SMALL_NODES || !hasSlots(side.setup)
            ? 'medium'
            : 'small'
      }
    >
      <canvas ref={canvas} aria-hidden style={{ width, height }} />
    </div>
  );
}

function Slots({ summary, nodes }: SideMoment) {
  const t = useT();
  const bar = useRef<HTMLDivElement>(null);
  const widthEm = useWidthEm(bar);
  const segments = segmentsOf(summary, nodes, []).map((one) => ({ ...one, look: one.state }));
  return (
    <div className={styles.slots}>
      <span>{t('overview.slots')}</span>
      <div ref={bar}>
        <SlotBar segments={segments} widthEm={widthEm} nodes={summary.nodes} />
      </div>
    </div>
  );
}
