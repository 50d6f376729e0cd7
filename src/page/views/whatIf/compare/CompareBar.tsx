import { Pause, Play, Presentation, Share2, StepBack, StepForward } from 'lucide-react';
import { hasActions } from '../../../../analysis/runs/compare/pairFaults.ts';
import { formatDelta } from '../../../../model/base/formatTime.ts';
import type { TimeView } from '../../../charts/time/TimeView.ts';
import { writePairLink } from '../../../../model/formats/runs/pairLink.ts';
import { useT } from '../../shared/language/useT.ts';
import type { RunPair } from '../../../../model/protocol/RunPair.ts';
import { compareStore, useCompare } from '../../../store/compare/compare.ts';
import { togglePairPlaying } from '../../../store/compare/playhead.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import { setPresenting, useLayout } from '../../../store/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { PAIR_RULE } from '../../../store/maskingRules.ts';
import { useExport } from '../../shared/passwords/useExport.tsx';
import { copyLink } from '../../../store/clipboard.ts';
import styles from './Compare.module.css';
import { stepByKey } from './compareKeys.ts';

const SPEEDS = [0.1, 0.25, 1, 4, 10];

interface CompareBarProps {
  readonly pair: RunPair;
  readonly view: TimeView | null;
}

export function CompareBar({ pair, view }: CompareBarProps) {
  const t = useT();
  const isPlaying = useCompare((state) => state.isPlaying);
  const speed = useCompare((state) => state.speed);
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const step = (key: string): void => {
    if (view) stepByKey({ key }, view);
  };
  const Icon = isPlaying ? Pause : Play;
  return (
    <>
      <div className={styles.transport}>
        <IconButton
          label={t('compare.stepBack')}
          keys="←"
          icon={<StepBack size={16} />}
          onClick={() => step('ArrowLeft')}
        />
        <IconButton
          label={t(isPlaying ? 'topbar.pause' : 'topbar.play')}
          keys="Space"
          icon={<Icon size={16} />}
          onClick={togglePairPlaying}
        />
        <IconButton
          label={t('compare.stepForward')}
          keys="→"
          icon={<StepForward size={16} />}
          onClick={() => step('ArrowRight')}
        />
        <b data-testid="compare-clock">
          <LiveText read={() => formatDelta(compareStore.getState().offsetUs, 10_000)} />
        </b>
        {hasActions(pair) && <small>{t('compare.sinceFault')}</small>}
        <DropMenu
          look="quiet"
          label={t('compare.speed', { speed: `${speed}×` })}
          trigger={`${speed}×`}
        >
          {SPEEDS.map((one) => (
            <DropItem
              key={one}
              isChosen={one === speed}
              onSelect={() => compareStore.setState({ speed: one })}
            >
              {one}×
            </DropItem>
          ))}
        </DropMenu>
      </div>
      {EMBEDDING === null && (
        <div className={styles.pageButtons}>
          <Button
            look="quiet"
            aria-pressed={isPresenting}
            onClick={() => setPresenting(!isPresenting)}
          >
            <Presentation size={16} aria-hidden />
            {t('topbar.presentShort')}
          </Button>
          <CopyLink pair={pair} />
        </div>
      )}
    </>
  );
}

function CopyLink({ pair }: { readonly pair: RunPair }) {
  const t = useT();
  const copying = useExport(PAIR_RULE, t('runs.copyLink'), (shared) =>
    copyLink(linkOf(shared), t('compare.linkTooLong')),
  );
  return (
    <>
      <Button look="quiet" onClick={() => copying.start(pair)}>
        <Share2 size={16} aria-hidden />
        {t('runs.copyLink')}
      </Button>
      {copying.dialog}
    </>
  );
}

function linkOf(pair: RunPair): string | null {
  const link = writePairLink({ pair, offsetUs: compareStore.getState().offsetUs });
  return link && `${location.origin}${location.pathname}#${link}`;
}
