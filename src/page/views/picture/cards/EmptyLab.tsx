import { useT } from '../../shared/language/useT.ts';
import { LAB_RECIPES } from '../../../../content/scenarios/labRecipes.ts';
import { typeInTerminal } from '../../../store/terminal/openWorkbench.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './EmptyLab.module.css';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { useSession } from '../../../store/session/context.ts';

const NAMES = Object.keys(LAB_RECIPES) as readonly (keyof typeof LAB_RECIPES)[];

/** Takes the picture's place while a lab has no node. */
export function EmptyLab() {
  const session = useSession();
  const t = useT();
  const isExercise = useLesson(isLessonOpen);
  return (
    <div className={styles.empty} data-testid="picture" data-form="empty">
      <p>{t(isExercise ? 'labSteps.empty' : 'cards.recipes')}</p>
      {(isExercise ? [] : NAMES).map((name) => (
        <Button key={name} onClick={() => typeInTerminal(session, LAB_RECIPES[name])}>
          {t(`cards.recipe_${name}`)}
        </Button>
      ))}
    </div>
  );
}
