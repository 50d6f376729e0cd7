import { useT } from '../../i18n/useT.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { openLesson, returnToLesson } from '../../store/lesson/playLesson.ts';
import { Button } from '../../ui/Button.tsx';

/** A button that starts the lessons or resumes the last one. */
export function LearnOffer() {
  const t = useT();
  const hasLeft = useLesson(({ left }) => left !== null);
  const wasChallenge = useLesson(({ left }) => left?.state.lesson.challenge !== undefined);
  const back = wasChallenge ? 'challenge.back' : 'lesson.toLesson';
  return (
    <Button
      data-optional={!hasLeft || undefined}
      onClick={() => void (hasLeft ? returnToLesson() : openLesson('one-server'))}
    >
      {t(hasLeft ? back : 'lesson.learn')}
    </Button>
  );
}
