import { useRef, useState, type CSSProperties, type ReactNode } from 'react';
import { formatShortTime } from '../../../model/base/formatTime.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import type { NodeSummary } from '../../../model/protocol/Summary.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import { useSize } from '../../ui/useSize.ts';
import { hueOfNode } from '../../views/shared/chart/hueOf.ts';
import { LagLines } from '../../views/shared/chart/LagLines.tsx';
import type { SiteLanguage } from '../words.ts';
import { EMBED_WORDS } from './embedWords.ts';

/** The run keeps the samples of one minute. */
const SPAN_S = { least: 2, most: 60 };
/** The replicas of a master have one colour, and differ in these patterns. */
const DASHES = ['none', '6 3', '2 2', '8 2 2 2'];

interface LagFigureProps {
  /** The nodes that are replicas at some time in the figure. */
  readonly nodes: readonly number[];
  readonly spanUs: number;
  readonly language: SiteLanguage;
}

/** The replicas' lag. The scale never shrinks, so that the reader can compare the control's values. */
export function LagFigure({ nodes, spanUs: wantedUs, language }: LagFigureProps): ReactNode {
  const session = useSession();
  const all = useRun(({ summary }) => summary?.nodes) ?? [];
  const plot = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(plot);
  const [top, setTop] = useState(0);
  const spanS = Math.min(SPAN_S.most, Math.max(SPAN_S.least, Math.ceil(wantedUs / SECOND_US)));
  const spanUs = spanS * SECOND_US;
  const replicas = all.filter((node) => holdsData(node) && nodes.includes(node.index));
  const styleOf = (node: NodeSummary): CSSProperties => {
    const siblings = replicas.filter(({ originalShard }) => originalShard === node.originalShard);
    const strokeDasharray = DASHES[siblings.indexOf(node) % DASHES.length];
    return { ...hueOfNode(session, node.index), color: 'var(--hue)', strokeDasharray };
  };
  const lines = replicas.map((node) => ({ node: node.index, style: styleOf(node) }));
  return (
    <div className="lag-figure">
      <ul>
        <li>{EMBED_WORDS.lag[language]}</li>
        {replicas.map((node) => (
          <li key={node.index}>
            <svg width="20" height="8" style={styleOf(node)} aria-hidden>
              <path d="M0 4h20" />
            </svg>
            {node.name}
          </li>
        ))}
      </ul>
      <p className="scale">
        <span>{formatShortTime(top)}</span>
        <span>0</span>
      </p>
      <div ref={plot}>
        <LagLines
          {...{ lines, spanUs }}
          unit="ageUs"
          widthPx={width}
          heightPx={height}
          topMin={top}
          onScale={(needed) => setTop((before) => Math.max(before, needed))}
        />
      </div>
      <p className="axis">
        <span>{EMBED_WORDS.ago[language].replace('{time}', formatShortTime(spanUs))}</span>
        <span>{EMBED_WORDS.now[language]}</span>
      </p>
    </div>
  );
}
