/** A sample of each mark that the mesh adds to those of the lanes, drawn by the mesh's own components. */
import type { ReactNode } from 'react';
import { styleOf } from '../cards/styleOf.ts';
import { TONES } from '../mesh/describeNews.ts';
import type { NewsTopic } from '../cards/messages/newsTopic.ts';
import lines from '../mesh/Lines.module.css';
import mesh from '../mesh/Mesh.module.css';
import { Link } from '../mesh/MeshLinks.tsx';
import { Trace } from '../mesh/MeshMessages.tsx';
import type { MeshLinkEnd } from '../mesh/MeshModel.ts';
import styles from './Legend.module.css';

const pointAt = (x: number) => ({ x, y: 1 });
const WAY = [0.2, 4.8].map(pointAt);
const LABEL = { x: 0.9, y: 0.4, width: 2.6, height: 1.2 };
const END: MeshLinkEnd = { node: 0, knows: true, waits: false, isCutOff: false, hasEnded: false };

function sample(drawing: ReactNode, label?: ReactNode): ReactNode {
  return (
    <span className={`${mesh.mesh} ${styles.meshSample}`}>
      <svg className={lines.lines} viewBox="0 0 5 2">
        {drawing}
      </svg>
      {label}
    </span>
  );
}

function link(state: 'up' | 'overdue' | 'impaired', right: Partial<MeshLinkEnd> = {}): ReactNode {
  const ends = [END, { ...END, ...right }] as const;
  const flags = { isMonitoring: false, isImpaired: false, isAcrossPartition: false };
  return (
    <g className={lines.link} data-state={state}>
      <Link link={{ ends, ...flags }} route={WAY} />
    </g>
  );
}

function trace(topic: NewsTopic | null, isReply: boolean): ReactNode {
  return (
    <Trace
      message={{ from: 0, to: 1, isReply, delivery: 'delivered' }}
      topic={topic}
      stage={topic === null ? 'moving' : 'read'}
      way={WAY}
      point={pointAt(3.4)}
      tail={[1.4, 3.4].map(pointAt)}
      isLatest
      label={null}
    />
  );
}

function news(topic: NewsTopic): ReactNode {
  const label = <i className={mesh.message} style={styleOf(LABEL)} data-tone={TONES[topic]} />;
  return sample(trace(topic, false), label);
}

export const MESH_SAMPLES = {
  meshLink: sample(link('up')),
  meshOneKnows: sample(link('up', { knows: false })),
  meshOverdue: sample(link('overdue')),
  meshImpaired: sample(link('impaired')),
  meshCut: sample(link('up', { isCutOff: true })),
  meshRefused: sample(link('up', { hasEnded: true })),
  meshRequest: sample(trace(null, false)),
  meshReply: sample(trace(null, true)),
  meshFailure: news('report'),
  meshVote: news('vote'),
  meshChange: news('member'),
  meshSubject: <span className={styles.subject} />,
} as const;
