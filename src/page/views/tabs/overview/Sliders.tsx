import { formatShortTime } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { giveInput } from '../../../store/actions.ts';
import { useBehaviour } from '../../../store/behaviourOf.ts';
import { useRun } from '../../../store/run.ts';
import { hasReplicas } from '../../shared/runData/hasReplicas.ts';
import { useSummarized } from '../../shared/runData/useSummarized.ts';
import { Slider } from '../../shared/controls/Slider.tsx';
import styles from './Sliders.module.css';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { SUBJECTS } from '../../../../analysis/runs/headline/showsLoad.ts';
import { useLayout } from '../../../store/layout.ts';
import { chooseSubject } from '../../../store/subject.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { useTrafficButton } from '../../shared/controls/useTrafficButton.ts';
import { LegendButton } from '../../picture/legend/LegendButton.tsx';
import { useCanPlot } from '../../../store/manyRuns/useCanPlot.ts';
import { onDemandComponent } from '../../../ui/lazy.tsx';

const PlotButton = onDemandComponent(() =>
  import('../../shared/controls/PlotButton.tsx').then((part) => part.PlotButton),
);

const DELAYS_MS = [0, 10, 50, 100, 200, 500, 1_000, 2_000, 5_000];

/** The sliders that apply to the running simulation, and the choice of the cards' subject. */
export function Sliders() {
  const t = useT();
  const delayUs = useRun(({ summary }) => summary?.settings.replicationDelayUs ?? 0);
  // A picture without clients needs another button for their panel.
  const lacksClients = useRun(
    ({ summary }) =>
      summary !== null &&
      ((summary.clients.clients === 0 && summary.application === undefined) ||
        isLargeCluster(summary.nodes.length)),
  );
  const { hasTrafficSwitch } = useBehaviour();
  // The toolbar's button "Add traffic" takes the place of this one.
  const offersAdding = useRun(({ summary }) => hasTrafficSwitch && summary?.clients.clients === 0);
  const button = useTrafficButton();
  const canDelay = useSummarized(hasReplicas) === true;
  const canPlot = useCanPlot('past');
  return (
    <div className={styles.sliders}>
      {canDelay && (
        <Slider
          className={styles.slider}
          name={t('overview.delay')}
          help={t('overview.delayHelp')}
          stops={DELAYS_MS}
          value={delayUs / 1_000}
          format={formatMs}
          apply={(ms) => giveInput({ type: 'replication.delay', delayUs: ms * 1_000 })}
        >
          {canPlot && <PlotButton setting="replication-delay" />}
        </Slider>
      )}
      {lacksClients && !offersAdding && button && (
        <Button look="quiet" {...button}>
          {t('traffic.tab')}
        </Button>
      )}
      <SubjectMenu />
      <LegendButton />
    </div>
  );
}

function formatMs(ms: number): string {
  return formatShortTime(ms * 1_000);
}

function SubjectMenu() {
  const t = useT();
  const chosen = useLayout((layout) => layout.subject);
  return (
    <DropMenu look="quiet" trigger={t('overview.subject')} hasChevron>
      {SUBJECTS.map((subject) => (
        <DropItem
          key={subject}
          isChosen={subject === chosen}
          onSelect={() => chooseSubject(subject)}
        >
          {t(`overview.subject_${subject}`)}
        </DropItem>
      ))}
    </DropMenu>
  );
}
