import { Ellipsis } from 'lucide-react';
import { Popover } from 'radix-ui';
import { useState, type MouseEvent } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { canOpenStart, openDialog, setPresenting, showCentreTab } from '../../store/layout.ts';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';
import { loadEditor } from '../../store/lessonEditor/loadEditor.ts';
import { guidedStore } from '../../store/you/guided.ts';
import { endLossReplay } from '../../store/you/lossReplay.ts';
import { Button } from '../../ui/Button.tsx';
import { BackButton } from '../../views/shared/controls/BackButton.tsx';
import { FaultPalette } from '../../views/picture/faults/FaultPalette.tsx';
import { DelaySlider } from '../../views/tabs/overview/lazyDelaySlider.ts';
import type { Panel as View } from '../../views/shared/panels/Panel.ts';
import styles from './PresenterControls.module.css';
import { ScenarioLine } from '../../views/topbar/ScenarioLine.tsx';
import { showConsole } from '../../store/console/openConsole.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';

interface ViewsProps {
  readonly views: readonly View[];
  /** The name of the selected view. */
  readonly tab: string;
}

/** A click on one of these finishes a task, so the panel closes and the audience sees the result. */
const FINISHING = ':is(button, [role^="menuitem"]):not([aria-haspopup])';

/** The panel is not a dialog, because a dialog would turn the page's keys off. */
const NO_ROLE = { role: undefined };

/** The controls of a presentation: one button that opens all that the player lacks, and *Back*. */
export function PresenterControls(views: ViewsProps) {
  const session = useSession();
  const t = useT();
  // A challenge keeps its top bar, which has *Back*.
  const isInChallenge = useLesson(challengeOf) !== undefined;
  const [isOpen, setOpen] = useState(false);
  const onClick = ({ target }: MouseEvent): void => {
    if ((target as Element).closest(FINISHING) === null) return;
    setOpen(false);
    // If the button kept the focus, Space would reopen the panel instead of pausing the run.
    requestAnimationFrame(() => {
      if (document.querySelector('[role="dialog"], textarea:focus') === null)
        document.getElementById('main')?.focus();
    });
  };
  return (
    <div className={styles.controls}>
      <h1 className="visually-hidden">Slotscope</h1>
      <Popover.Root open={isOpen} onOpenChange={setOpen}>
        <Popover.Trigger asChild aria-haspopup={undefined}>
          <Button look="quiet" aria-label={t('topbar.presenterMenu')}>
            <Ellipsis aria-hidden />
          </Button>
        </Popover.Trigger>
        <Popover.Content asChild {...NO_ROLE} align="end" sideOffset={8} onClick={onClick}>
          <section className={styles.panel} aria-label={t('topbar.presenterMenu')}>
            <Panel {...views} />
          </section>
        </Popover.Content>
      </Popover.Root>
      {!isInChallenge && <BackButton onClick={() => goBack(session)} />}
    </div>
  );
}

function goBack(session: RunSession): void {
  if (guidedStore.get(session).replay === null) setPresenting(false);
  else void endLossReplay(session);
}

function Panel({ views, tab }: ViewsProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isInChallenge = useLesson(challengeOf) !== undefined;
  return (
    <>
      <FaultPalette />
      {!isInChallenge && <DelaySlider />}
      <fieldset className={styles.buttons} aria-label={t('app.centre')}>
        {views.map(({ name }) => (
          <Button
            key={name}
            look="quiet"
            aria-pressed={name === tab}
            onClick={() => showCentreTab(session, name)}
          >
            {t(`${name}.tab`)}
          </Button>
        ))}
        <Button look="quiet" onClick={() => openDialog('test')}>
          {t('topbar.place_test')}
        </Button>
        <Button look="quiet" onClick={() => openDialog('legend')}>
          {t('legend.title')}
        </Button>
        <Button look="quiet" onClick={() => showConsole(session)}>
          {t('app.terminal')}
        </Button>
        {!isInChallenge && canOpenStart(session) && (
          <Button look="quiet" onClick={() => loadEditor((editor) => editor.makeLesson(workspace))}>
            {t('lessonEditor.make')}
          </Button>
        )}
      </fieldset>
      <ScenarioLine />
    </>
  );
}
