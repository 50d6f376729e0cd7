import { useT } from '../shared/language/useT.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import { Action } from './Action.ts';
import type { Workspace } from '../../store/session/session.ts';
import { useWorkspace } from '../../store/session/context.ts';

/** The button must not wait for every lesson's text. */
const lessons = lazyPart(() => import('../../store/lesson/playLesson.ts'));

async function learn(workspace: Workspace, hasLeft: boolean): Promise<void> {
  await lessons.fetch();
  await (hasLeft
    ? lessons.now()?.returnToLesson(workspace)
    : lessons.now()?.openLesson(workspace, 'one-server'));
}

/** A button that starts the lessons or resumes the last one. */
export function LearnOffer() {
  const workspace = useWorkspace();
  const t = useT();
  const hasLeft = useLesson(({ left }) => left !== null);
  const level = useLesson(({ left }) => left?.state.lesson.challenge?.level);
  const back = level === 'lab' ? 'labSteps.back' : level ? 'challenge.back' : 'lesson.toLesson';
  return (
    <Action
      rank={hasLeft ? 'control' : 'extra'}
      label={t(hasLeft ? back : 'lesson.learn')}
      onSelect={() => void learn(workspace, hasLeft)}
    />
  );
}
