/** The sections of a page of Learn: cards that open in the playground, and links into the guide. */
import type { ReactNode } from 'react';
import { GUIDE_LINKS } from 'virtual:guide-links';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { useT } from '../../shared/language/useT.ts';
import { estimateMinutes } from '../../../../content/lessons/estimateMinutes.ts';
import { GUIDE_FOLDERS } from '../../../../model/protocol/guideFolders.ts';
import { layoutStore } from '../../../store/layout.ts';
import { bestMark } from '../../../store/lesson/lessonsDone.ts';
import { leaveFor } from '../../dialogs/savedRuns/leaveFor.ts';
import { Outcome } from '../../dialogs/savedRuns/Outcome.tsx';
import { useLanguage, useLocalized } from '../../shared/labels/useLocalized.ts';
import { MarkLabel } from '../marks/MarkLabel.tsx';
import { addressOfAnswer } from '../questions/listQuestions.ts';
import type { BuiltInRun } from './BuiltInRun.ts';
import styles from './LearnPage.module.css';
import { openExercise } from './openExercise.ts';
import { sketchOf, sketchOfRun, type Sketch } from './sketchOf.ts';
import { SketchThumbnail } from './SketchThumbnail.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

interface SectionProps {
  readonly title: string;
  readonly note?: string | undefined;
  readonly children: readonly ReactNode[];
}

/** A heading and a grid of items. It is left out if it has no items. */
export function Section({ title, note, children }: SectionProps) {
  if (children.length === 0) return null;
  return (
    <section className={styles.section} aria-label={title}>
      <h3>{title}</h3> <span className={styles.note}>{note}</span>
      <div className={styles.grid}>{children}</div>
    </section>
  );
}

interface CourseSectionsProps {
  readonly lessons: readonly Lesson[];
  readonly runs: readonly BuiltInRun[];
}

export function CourseSections({ lessons, runs }: CourseSectionsProps) {
  const t = useT();
  const cardOf = (lesson: Lesson) => <ExerciseCard key={lesson.name} lesson={lesson} />;
  return (
    <>
      <Section title={t('topics.lessons')} note={t('topics.lessonsNote')}>
        {lessons.filter(({ challenge }) => !challenge).map(cardOf)}
      </Section>
      <Section title={t('topics.scenarios')} note={t('topics.scenariosNote')}>
        {runs.map((run) => (
          <ScenarioCard key={run.name} run={run} />
        ))}
      </Section>
      <Section title={t('topics.practice')}>
        {lessons.filter(({ challenge }) => challenge).map(cardOf)}
      </Section>
    </>
  );
}

const LEVELS = ['lab', 'break', 'fix', 'design'] as const;

/** The labs and challenges of all topics, by kind. */
export function PracticeSections({ exercises }: { readonly exercises: readonly Lesson[] }) {
  const t = useT();
  return LEVELS.map((level) => (
    <Section key={level} title={t(level === 'lab' ? 'topics.labs' : `challenge.level_${level}`)}>
      {exercises
        .filter(({ challenge }) => challenge?.level === level)
        .map((lesson) => (
          <ExerciseCard key={lesson.name} lesson={lesson} hasLevel={false} />
        ))}
    </Section>
  ));
}

interface ExerciseCardProps {
  readonly lesson: Lesson;
  /** Whether the card names the kind of its challenge. */
  readonly hasLevel?: boolean;
}

function ExerciseCard({ lesson, hasLevel = true }: ExerciseCardProps) {
  const workspace = useWorkspace();
  const t = useT();
  const title = useLocalized()(lesson.title);
  const level = hasLevel ? lesson.challenge?.level : undefined;
  const mark = bestMark(lesson.name);
  return (
    <Card
      title={level === undefined || level === 'lab' ? title : t('topics.challenge', { title })}
      sketch={sketchOf(lesson)}
      onOpen={() => openExercise(workspace, lesson)}
    >
      {level !== undefined && level !== 'lab' && `${t(`challenge.level_${level}`)} · `}
      {mark ? <MarkLabel mark={mark} /> : t('topics.minutes', { minutes: estimateMinutes(lesson) })}
    </Card>
  );
}

function ScenarioCard({ run }: { readonly run: BuiltInRun }) {
  const workspace = useWorkspace();
  const localize = useLocalized();
  const { title, about, preview, open } = run;
  return (
    <Card
      title={title}
      tip={about && localize(about)}
      sketch={sketchOfRun(run)}
      onOpen={() => leaveFor(workspace, open).then(() => layoutStore.setState({ fromLearn: run }))}
    >
      {preview && <Outcome outcome={preview.outcome} errors={preview.errors} />}
    </Card>
  );
}

interface CardProps {
  readonly title: string;
  readonly tip?: string | undefined;
  readonly sketch: Sketch;
  readonly onOpen: () => Promise<void>;
  /** The line below the title. */
  readonly children: ReactNode;
}

function Card({ title, tip, sketch, onOpen, children }: CardProps) {
  return (
    <button type="button" className={styles.card} title={tip} onClick={() => void onOpen()}>
      <SketchThumbnail sketch={sketch} />
      <b>{title}</b> <small>{children}</small>
    </button>
  );
}

interface GuideSectionProps {
  readonly list: keyof (typeof GUIDE_LINKS)['en'];
  /** The names of the answers to show, in this order. The default is every entry of the list. */
  readonly answers?: readonly string[];
}

export function GuideSection({ list, answers }: GuideSectionProps) {
  const t = useT();
  const language = useLanguage();
  const titles = GUIDE_LINKS[language][list];
  const addresses = answers?.map(addressOfAnswer) ?? Object.keys(titles);
  return (
    <Section title={t(`topics.list_${list}`)}>
      {addresses.map((address) => (
        <a key={address} href={`${GUIDE_FOLDERS[language]}/${address}`} target="_blank">
          {titles[address]}
        </a>
      ))}
    </Section>
  );
}
