import { SUBJECTS } from '../../../analysis/runs/headline/showsLoad.ts';
import { openDialog, showCentreTab, useLayout } from '../../store/layout.ts';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { chooseSubject } from '../../store/subject.ts';
import { DropItem, DropRule, DropSub } from '../../ui/DropMenu.tsx';
import { useT } from '../../views/shared/language/useT.ts';
import type { Panel } from '../../views/shared/panels/Panel.ts';
import { TrackItems } from '../../views/timeline/TimelineControls.tsx';
import { useNodeList } from '../panels/DockButtons.tsx';
import { useSession } from '../../store/session/context.ts';

interface ViewItemsProps {
  readonly views: readonly Panel[];
  readonly current: Panel;
}

/** The items of *More views*: the views without a tab, the node list, and what the page draws. */
export function ViewItems({ views, current }: ViewItemsProps) {
  const session = useSession();
  const t = useT();
  const nodes = useNodeList();
  return (
    <>
      {views.map(({ name, place }) => (
        <DropItem
          key={name}
          isChosen={name === current.name}
          keys={place.at === 'centre' ? place.key : undefined}
          leadsTo="main"
          onSelect={() => showCentreTab(session, name)}
        >
          {t(`${name}.tab`)}
        </DropItem>
      ))}
      <DropRule />
      <DropItem
        isChosen={nodes.isOpen}
        leadsTo={nodes.isOpen ? 'main' : 'node-panel'}
        onSelect={nodes.toggle}
      >
        {t('shards.tab')}
      </DropItem>
      <DisplayItems />
    </>
  );
}

/** The cards' subject, the timeline's tracks and the legend. */
export function DisplayItems() {
  const t = useT();
  const chosen = useLayout((layout) => layout.subject);
  const isInChallenge = useLesson(challengeOf) !== undefined;
  return (
    <>
      <DropRule />
      {!isInChallenge && (
        <DropSub title={t('overview.subject')}>
          {SUBJECTS.map((subject) => (
            <DropItem
              key={subject}
              isChosen={subject === chosen}
              onSelect={() => chooseSubject(subject)}
            >
              {t(`overview.subject_${subject}`)}
            </DropItem>
          ))}
        </DropSub>
      )}
      <DropSub title={t('timeline.tracks')}>
        <TrackItems />
      </DropSub>
      <DropItem onSelect={() => openDialog('legend')}>{t('legend.title')}</DropItem>
    </>
  );
}
