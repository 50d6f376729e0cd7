import { challengeOf, useLesson } from '../store/lesson/lesson.ts';
import { lazyComponent } from '../ui/lazy.tsx';
import { HeadlineBar } from '../views/headline/HeadlineBar.tsx';

const ChallengeBar = lazyComponent(() =>
  import('../views/challenge/ChallengeBar.tsx').then((part) => part.ChallengeBar),
);

/** The status headline. A challenge replaces it, because it would explain the problem. */
export function StatusBar() {
  const isInChallenge = useLesson(challengeOf) !== undefined;
  return isInChallenge ? <ChallengeBar headline={<HeadlineBar />} /> : <HeadlineBar />;
}
