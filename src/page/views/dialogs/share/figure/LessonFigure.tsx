import { useCallback, useState, type ReactNode } from 'react';
import { WHOLE_PICTURE } from '../../../../../content/lessons/editing/Outline.ts';
import {
  figureOfLesson,
  listChoiceSteps,
  type LessonFigureChoices,
} from '../../../../../content/lessons/figures/figureOfLesson.ts';
import { hasGroup, PART_GROUPS } from '../../../../../content/lessons/figures/figureParts.ts';
import { shorten } from '../../../../../model/base/shorten.ts';
import type { Lesson } from '../../../../../model/formats/lessons/Lesson.ts';
import { shownAt } from '../../../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../../../model/protocol/LocalizedText.ts';
import { useLocalized } from '../../../shared/labels/useLocalized.ts';
import { PartsField, SelectField, TitleField } from './FigureFields.tsx';
import { FigureForm } from './FigureForm.tsx';
import { FIGURE_WORDS } from './figureWords.ts';

const EXCERPT_CHARS_MAX = 50;

export function LessonFigure({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const localized = useLocalized();
  const [choices, setChoices] = useState<LessonFigureChoices>({
    title: lesson.title,
    first: 0,
    last: lesson.steps.length - 1,
    parts: {},
    chart: null,
    choice: null,
  });
  const make = useCallback(async () => figureOfLesson(lesson, choices), [lesson, choices]);
  const change = (part: Partial<LessonFigureChoices>): void => setChoices({ ...choices, ...part });
  const { first, last, parts, chart, choice } = choices;
  const steps = [...lesson.steps.keys()];
  const numbered = (text: LocalizedText, at: number): string =>
    localized(text).replace('{number}', String(at + 1));
  const nameStep = (at: number): string => {
    const text = localized(lesson.steps[at]?.text ?? lesson.title).replaceAll(/\{\w+\}/g, '…');
    return `${numbered(FIGURE_WORDS.step, at)} · ${shorten(text, EXCERPT_CHARS_MAX)}`;
  };
  const shown = steps.slice(first, last + 1).flatMap((at) => shownAt(lesson, at) ?? WHOLE_PICTURE);
  const toggles = PART_GROUPS.map((group) => {
    const isShown = parts[group] ?? hasGroup(shown, group);
    const toggle = (): void => change({ parts: { ...parts, [group]: !isShown } });
    return { label: FIGURE_WORDS[group], isShown, toggle };
  });
  return (
    <FigureForm make={make}>
      <TitleField
        suggested={lesson.title}
        onChange={(title) => change({ title: title ?? lesson.title })}
      />
      <SelectField
        label={FIGURE_WORDS.from}
        options={steps}
        value={first}
        nameOf={nameStep}
        onChange={(at) => change({ first: at, last: Math.max(at, last) })}
      />
      <SelectField
        label={FIGURE_WORDS.to}
        options={steps}
        value={last}
        nameOf={nameStep}
        onChange={(at) =>
          change({
            first: Math.min(at, first),
            last: at,
            choice: at > (choice ?? 0) ? choice : null,
          })
        }
      />
      <SelectField
        label={FIGURE_WORDS.picture}
        options={[null, 'lagChart'] as const}
        value={chart}
        nameOf={(one) => localized(FIGURE_WORDS[one ?? 'lesson'])}
        onChange={(one) => change({ chart: one })}
      />
      {chart === null && <PartsField parts={toggles} />}
      <SelectField
        label={FIGURE_WORDS.control}
        options={[null, ...listChoiceSteps(lesson, last)]}
        value={choice}
        nameOf={(at) => numbered(FIGURE_WORDS[at === null ? 'noControl' : 'choice'], at ?? 0)}
        onChange={(at) => change({ choice: at })}
      />
    </FigureForm>
  );
}
