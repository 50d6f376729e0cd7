import type { ReactNode } from 'react';
import { pileBoxes, pileScaleFor } from '../../../charts/cards/pileGeometry.ts';
import { useT } from '../../shared/language/useT.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { Modal } from '../../../ui/Modal.tsx';
import { SyncBar } from '../cards/Arrows.tsx';
import { CutCross } from '../cards/CutMarks.tsx';
import { MeterBoxes } from '../cards/marks/Meter.tsx';
import { BufferLimit } from '../cards/marks/Piles.tsx';
import { Ring } from '../cards/marks/Ring.tsx';
import { Squares, type SquareKind } from '../cards/marks/Squares.tsx';
import styles from './Legend.module.css';
import { MESH_SAMPLES } from './meshSamples.tsx';

const SCALE = { ...pileScaleFor({ width: 20, height: 5 }), columns: 4, rows: 2, widthMax: 5 };
const VOTERS = ['', '', ''];
const LINE = [0.2, 4.8].map((x) => ({ x, y: -1 }));

function drawing(content: ReactNode): ReactNode {
  return (
    <svg className={styles.drawing} viewBox="0 -2 5 2">
      {content}
    </svg>
  );
}

function pile(kind: SquareKind, count = 6): ReactNode {
  return drawing(
    <Squares kind={kind} boxes={pileBoxes(0, count, count, SCALE)} pitch={SCALE.pitch} />,
  );
}

const SAMPLES = {
  master: <i className={styles.card} data-look="master" />,
  replica: <i className={styles.card} data-look="replica" />,
  stopped: <i className={styles.card} data-look="stopped" />,
  paused: <i className={styles.card} data-look="paused" />,
  broken: drawing(
    <>
      <path className={styles.broken} d="M0-1h5" />
      <path className={styles.cross} d="m2.15-1.35.7.7m0-.7-.7.7" />
    </>,
  ),
  vote: <i className={styles.line} data-look="vote" />,
  partition: <i className={styles.line} data-look="partition" />,
  cut: (
    <i className={styles.cut}>
      <CutCross />
    </i>
  ),
  monitor: <i className={styles.line} />,
  overdue: <Ring state="overdue" filled={0.65} />,
  suspected: <Ring state="suspected" filled={1} />,
  failed: <Ring state="failed" filled={1} />,
  quorum: <MeterBoxes kind="quorum" boxes={VOTERS} count={1} needed={2} width={5} />,
  countdown: MESH_SAMPLES.countdown,
  votes: <MeterBoxes kind="votes" boxes={VOTERS} count={2} needed={2} width={5} />,
  reach: <MeterBoxes kind="reach" boxes={VOTERS} count={1} needed={2} width={5} />,
  lacking: pile('lacking'),
  sent: pile('sent'),
  merged: pile('lacking', 500),
  atRisk: pile('atRisk'),
  lost: pile('lost'),
  only: pile('only'),
  followed: pile('followed', 1),
  sync: drawing(<SyncBar route={LINE} share={0.6} />),
  buffer: drawing(<BufferLimit box={{ x: 1.7, y: -1.8, width: 1.4, height: 1.7 }} share={0.6} />),
} as const;

/** Explains each mark of the picture beside a sample of it. */
export function Legend() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'legend');
  return (
    <Modal
      open={isOpen}
      onClose={() => openDialog(null)}
      title={t('legend.title')}
      closeLabel={t('app.close')}
      width={1_040}
    >
      <LegendList />
    </Modal>
  );
}

export function LegendList() {
  const t = useT();
  return (
    <>
      <Samples samples={SAMPLES} testId="legend" />
      <h3 className={styles.heading}>{t('legend.mesh')}</h3>
      <Samples samples={MESH_SAMPLES} testId="mesh-legend" />
    </>
  );
}

type SampleName = keyof typeof SAMPLES | keyof typeof MESH_SAMPLES;

interface SamplesProps {
  readonly samples: Readonly<Partial<Record<SampleName, ReactNode>>>;
  readonly testId: string;
}

function Samples({ samples, testId }: SamplesProps) {
  const t = useT();
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <ul className={styles.legend} data-testid={testId} tabIndex={0}>
      {(Object.keys(samples) as SampleName[]).map((name) => (
        <li key={name}>
          <span aria-hidden>{samples[name]}</span>
          {t(`legend.${name}`)}
        </li>
      ))}
    </ul>
  );
}
