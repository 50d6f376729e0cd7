import { EMBEDDING } from '../../../store/embedding.ts';
import { isTrafficOpen, showSheetTab, useLayout } from '../../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { useSession } from '../../../store/session/context.ts';

/** Selects the buttons that open the Clients panel. */
export const TRAFFIC_BUTTON = '[data-opens-traffic]';

interface TrafficButton {
  readonly 'data-opens-traffic': true;
  readonly 'aria-expanded': boolean;
  readonly onClick: () => void;
}

/** Returns the props of a button that toggles the Clients panel, or null if the page has no such panel. */
export function useTrafficButton(): TrafficButton | null {
  const session = useSession();
  const isNarrow = useIsNarrow();
  const isOpen = useLayout((layout) =>
    isNarrow ? layout.sheetTab === 'traffic' : isTrafficOpen(layout) && !layout.isPresenting,
  );
  if (useLesson(isLessonOpen) || EMBEDDING !== null) return null;
  return {
    'data-opens-traffic': true,
    'aria-expanded': isOpen,
    onClick: () => showSheetTab(session, isOpen ? 'overview' : 'traffic'),
  };
}
