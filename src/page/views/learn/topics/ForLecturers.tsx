import { chooseRunFile } from '../../../files/openJson.ts';
import { useT } from '../../shared/language/useT.ts';
import { CLASS_PLANS } from '../../../../content/lessons/classPlans.ts';
import { exercisesNamed } from '../../../../content/lessons/courses.ts';
import {
  estimateDemoMinutes,
  estimateMinutes,
} from '../../../../content/lessons/estimateMinutes.ts';
import type { Topic } from '../../../../content/lessons/topics.ts';
import { GUIDE_FOLDERS, MANUAL_FOLDERS } from '../../../../model/protocol/guideFolders.ts';
import { openAssignmentForm, openClassTable } from '../../../store/homework/openHomework.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { useLanguage, useLocalized } from '../../shared/labels/useLocalized.ts';
import styles from './LearnPage.module.css';
import { presentSequence } from './openExercise.ts';
import { Section } from './Sections.tsx';
import { YourLessons } from './YourLessons.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

const PLAN_NAMES = Object.keys(CLASS_PLANS) as (keyof typeof CLASS_PLANS)[];

/** *Read the chapter* and *Teach this*. */
export function TopicButtons({ topic }: { readonly topic: Topic }) {
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const chapter = `${GUIDE_FOLDERS[useLanguage()]}/${topic.name}.html`;
  const names = topic.demo.map(({ name }) => name);
  const demo = exercisesNamed(names);
  const chosen = topic.lessons.map(({ name }) => name);
  return (
    <>
      <a className={styles.chapter} href={chapter} target="_blank">
        {t('topics.chapter')}
      </a>
      <DropMenu look="plain" trigger={t('topics.teach')} hasChevron>
        <DropItem leadsTo="main" onSelect={() => void presentSequence(workspace, names)}>
          {t('topics.demo', { minutes: estimateDemoMinutes(demo) })}
          {demo.map((lesson) => (
            <span key={lesson.name} className={styles.part}>
              {localize(lesson.title)} · {t('topics.minutes', { minutes: estimateMinutes(lesson) })}
            </span>
          ))}
        </DropItem>
        <DropItem onSelect={() => openAssignmentForm({ title: localize(topic.title), chosen })}>
          {t('topics.assign')}
        </DropItem>
      </DropMenu>
    </>
  );
}

export function ForLecturers() {
  const workspace = useWorkspace();
  const t = useT();
  const manual = MANUAL_FOLDERS[useLanguage()];
  return (
    <>
      <p className={styles.note}>{t('topics.lecturersNote')}</p>
      <YourLessons />
      <Section title={t('topics.homework')}>
        <Button onClick={() => openAssignmentForm()}>{t('homework.make')}</Button>
        <Button onClick={openClassTable}>{t('homework.classTable')}</Button>
      </Section>
      <Section title={t('topics.classes')} note={t('topics.classesNote')}>
        {PLAN_NAMES.map((plan) => (
          <Button key={plan} onClick={() => void presentSequence(workspace, CLASS_PLANS[plan])}>
            {t(`topics.plan_${plan}`)}
          </Button>
        ))}
      </Section>
      <Section title={t('topics.material')}>
        <Button onClick={() => chooseRunFile(workspace)}>{t('topics.openLesson')}</Button>
        <a href={`${manual}/teaching.html`} target="_blank">
          {t('topics.plans')}
        </a>
        <a href={`${manual}/index.html`} target="_blank">
          {t('topbar.manual')}
        </a>
      </Section>
    </>
  );
}
