import { useState } from 'react';
import type { LabChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import { useT } from '../../shared/language/useT.ts';
import type { LessonState } from '../../../../content/lessons/LessonState.ts';
import type { LocalizedText } from '../../../../model/protocol/LocalizedText.ts';
import { labMarkStore } from '../../../store/lab/playLab.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { MarkLabel } from '../../learn/marks/MarkLabel.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { StepPanel } from '../steps/StepPanel.tsx';
import { LabButtons } from './LabButtons.tsx';
import styles from './LabSteps.module.css';
import { Obstacle, type Help } from './Obstacle.tsx';
import { useRun, useScopedStore } from '../../../store/session/context.ts';

/** The steps of the open lab, above its terminals. */
export function LabSteps() {
  const state = useLesson((open) => (open.isComing ? null : open.state));
  const lab = state?.lesson.challenge;
  return state && lab?.level === 'lab' && <Steps key={state.lesson.name} {...{ state, lab }} />;
}

function Steps({ state, lab }: { readonly state: LessonState; readonly lab: LabChallenge }) {
  const t = useT();
  const localize = useLocalized();
  const mark = useScopedStore(labMarkStore);
  const reached = useRun(({ summary }) => summary?.progress?.reached ?? 0);
  // Each tick shows the next step, without help.
  const fresh = { reached, shown: reached, help: 'none' as Help };
  const [view, setView] = useState(fresh);
  if (view.reached !== reached) setView(fresh);
  const { shown, help } = view;
  const { lesson } = state;
  const step = lab.goals[shown];
  const onShow = (at: number): void => setView({ ...fresh, shown: at });
  const onHelp = (next: Help): void => setView({ ...fresh, help: next });
  return (
    <StepPanel
      title={localize(lesson.title)}
      steps={lab.goals.map(({ text }, at) => ({ title: localize(text), isDone: at < reached }))}
      buttons={<LabButtons {...{ state, reached, shown, help, onShow, onHelp }} />}
      {...{ shown, onShow }}
    >
      {shown === 0 && help === 'none' && <Prose text={lesson.steps[0]?.text} />}
      <h3 className={styles.heading}>
        {step ? `${shown + 1}. ${localize(step.text)}` : t('labSteps.finished')}
        {!step && mark !== null && <MarkLabel mark={mark} />}
      </h3>
      {help !== 'lines' && <Prose text={step ? step.details : lesson.knows} />}
      {help !== 'none' && <Obstacle help={help} />}
    </StepPanel>
  );
}

function Prose({ text }: { readonly text: LocalizedText | undefined }) {
  const localize = useLocalized();
  if (text === undefined) return null;
  const parts = localize(text).split('`');
  return (
    <p className={styles.prose}>
      {parts.map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>))}
    </p>
  );
}
