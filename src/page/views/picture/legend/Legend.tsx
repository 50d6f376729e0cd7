import type { ReactNode } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { Modal } from '../../../ui/Modal.tsx';
import { LANE_SAMPLES } from './laneSamples.tsx';
import styles from './Legend.module.css';
import { MESH_SAMPLES } from './meshSamples.tsx';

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
      <Samples samples={LANE_SAMPLES} testId="legend" />
      <h3 className={styles.heading}>{t('legend.mesh')}</h3>
      <Samples samples={MESH_SAMPLES} testId="mesh-legend" />
    </>
  );
}

type SampleName = keyof typeof LANE_SAMPLES | keyof typeof MESH_SAMPLES;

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
          <div aria-hidden>{samples[name]}</div>
          {t(`legend.${name}`)}
        </li>
      ))}
    </ul>
  );
}
